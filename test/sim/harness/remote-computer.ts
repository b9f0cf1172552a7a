import { execFileSync, spawn } from 'node:child_process';
import { once } from 'node:events';
import { chmod, cp, mkdir, mkdtemp, rm, writeFile } from 'node:fs/promises';
import { connect, createServer, type Socket } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { Clock } from '../../../core/ports.ts';
import { type Millis, millis } from '../../../core/values/millis.ts';
import { type CommandHost, programFolder, type TestRack } from './start-test-rack.ts';

const nobody = 65_534;

export interface RemoteComputer extends CommandHost {
  /** Writes a file of the user. */
  write(name: string, text: string): Promise<void>;
  close(): Promise<void>;
}

/**
 * Starts a network namespace that has a route only to `addresses`, on the Talos and Kubernetes ports, for an ordinary
 * user with an empty home directory. The round trip passes on the rack's clock. It needs root.
 */
export async function startRemoteComputer(
  { clock }: TestRack,
  { addresses, roundTrip }: { readonly addresses: readonly string[]; readonly roundTrip: Millis },
): Promise<RemoteComputer> {
  const root = await mkdtemp(join(tmpdir(), 'rackwright-remote-'));
  const [folder, programs, node, socket] = ['home', 'program', 'node', 'relay'].map((name) => join(root, name)) as [
    string,
    string,
    string,
    string,
  ];
  // The user may have no access to the checkout.
  await Promise.all([
    mkdir(folder),
    chmod(root, 0o755),
    cp(process.execPath, node),
    cp(programFolder, programs, { recursive: true, filter: (path) => !/installed-|\/v\d+\./.test(path) }),
    writeFile(join(root, 'package.json'), '{"type":"module"}'),
  ]);
  execFileSync('chown', ['-R', String(nobody), folder, programs]);

  const sockets = new Set<Socket>();
  const relay = createServer((near) => {
    sockets.add(near.on('error', () => undefined).on('close', () => sockets.delete(near)));
    near.once('data', (first: Buffer) => {
      const end = first.indexOf('\n');
      const [host = '', port] = first.subarray(0, end).toString().split(' ');
      near.pause().unshift(first.subarray(end + 1));
      // The first round trip is the TCP handshake.
      void clock.sleep(roundTrip).then(() => {
        const far = connect({ host, port: Number(port), noDelay: true }).on('error', () => undefined);
        if (near.destroyed) far.destroy();
        forward(near, far, clock, millis(roundTrip / 2));
        forward(far, near, clock, millis(roundTrip / 2));
      });
    });
  }).listen(socket);
  const setUp = ['link set lo up', 'address flush dev lo', ...addresses.map((one) => `address add ${one}/32 dev lo`)];
  const script = `${setUp.map((line) => `ip ${line}`).join(' && ')} && exec "$@"`;
  const program = [process.execPath, join(import.meta.dirname, 'relay-program.ts'), socket, ...addresses];
  const holder = spawn('unshare', ['--net', 'sh', '-c', script, 'sh', ...program], {
    stdio: ['pipe', 'pipe', 'inherit'],
  });
  const exited = once(holder, 'exit');
  await Promise.race([once(holder.stdout, 'data'), exited]);
  if (holder.exitCode !== null) throw new Error('the network namespace could not be set up');

  const asUser = ['setpriv', `--reuid=${nobody}`, `--regid=${nobody}`, '--clear-groups'];
  return {
    folder,
    programFolder: programs,
    launch: ['nsenter', `--net=/proc/${holder.pid}/ns/net`, ...asUser, node],
    async write(name, text) {
      await writeFile(join(folder, name), text, { mode: 0o600 });
      execFileSync('chown', [String(nobody), join(folder, name)]);
    },
    async close() {
      holder.stdin.end();
      await exited;
      for (const one of sockets) one.destroy();
      relay.close();
      await rm(root, { recursive: true, force: true });
    },
  };
}

/** Sleeps of equal length end in the order in which they began, so the bytes stay in order. */
function forward(from: Socket, to: Socket, clock: Clock, delay: Millis): void {
  from.on('data', (chunk) => void clock.sleep(delay).then(() => to.writable && to.write(chunk))).resume();
  from.on('close', () => void clock.sleep(delay).then(() => to.end()));
}
