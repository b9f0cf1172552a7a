import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { runCommand } from '../firmware/run-command.ts';
import { RunningProgram } from '../firmware/running-program.ts';
import { patientEnvironment } from '../runner/hang-limit.ts';

const mine = `d-${process.pid}-me`;
const theirs = `d-${process.pid}-them`;
const theirMac = '52:54:00:d0:00:02';
const servers: RunningProgram[] = [];

const ip = (...command: string[]) =>
  runCommand(
    'ip',
    command.flatMap((words) => words.split(' ')),
  );
async function runProbe(args: readonly string[], env: Readonly<Record<string, string>>): Promise<unknown> {
  const command = ['netns', 'exec', mine, process.execPath, resolve('test/interop/probe-program.ts'), ...args];
  return JSON.parse(await runCommand('ip', command, undefined, env)) as unknown;
}
const probe = (...args: string[]) => runProbe(args, patientEnvironment);
/** For a server that never responds, with the default timeout. */
const probeSilent = (...args: string[]) => runProbe(args, {});

/** Two hosts joined by a veth pair: the local one, and a peer with several addresses that responds only on port 53. */
beforeAll(async () => {
  await ip('netns add', mine);
  await ip('netns add', theirs);
  await ip('-n', mine, 'link add eth0 type veth peer name eth0 netns', theirs);
  await ip('-n', theirs, 'link set eth0 address', theirMac);
  await ip('-n', mine, 'address add 10.99.0.1/24 dev eth0');
  await ip('-n', theirs, 'address add 10.99.0.2/24 dev eth0');
  for (const last of [3, 4]) await ip('-n', theirs, `address add 10.99.0.${last}/24 dev eth0`);
  for (const host of [mine, theirs]) for (const link of ['lo', 'eth0']) await ip('-n', host, `link set ${link} up`);
  await serveDns('10.99.0.2', '--host-record=ghcr.io,140.82.121.5', '--local=/#/');
  await serveDns('10.99.0.3', '--address=/#/10.9.9.9');
});

async function serveDns(address: string, ...knows: string[]): Promise<void> {
  const server = new RunningProgram('setpriv', [
    ...`--pdeathsig KILL ip netns exec ${theirs} dnsmasq --pid-file= --keep-in-foreground --no-resolv --no-hosts`.split(
      ' ',
    ),
    ...`--conf-file=/dev/null --log-facility=- --user=root --bind-interfaces --listen-address=${address}`.split(' '),
    ...knows,
  ]);
  servers.push(server);
  await server.until('dnsmasq is ready', (printed) => (printed.includes('started') ? true : undefined));
}

afterAll(async () => {
  await Promise.all(servers.map((server) => server.stop()));
  for (const host of [mine, theirs]) await ip('netns delete', host);
});

describe('the holder of an address', () => {
  it('is found by ARP, even if it responds to nothing else', async () => {
    expect(await probe('arp', 'eth0', '10.99.0.3', theirMac)).toEqual({ kind: 'in-use', mac: theirMac });
  });

  it('is absent when ARP gets no reply', async () => {
    expect(await probe('arp', 'eth0', '10.99.0.9')).toEqual({ kind: 'unused' });
  });

  it('is reported with an unexpected MAC only after a fresh ARP request', async () => {
    expect(await probe('arp', 'eth0', '10.99.0.2')).toEqual({ kind: 'in-use', mac: theirMac });
  });

  it('is absent for a departed host with a stale neighbor entry', async () => {
    await ip('-n', mine, `neighbour replace 10.99.0.8 lladdr 52:54:00:d0:00:08 dev eth0 nud stale`);
    expect(await probe('arp', 'eth0', '10.99.0.8')).toEqual({ kind: 'unused' });
  });

  it('cannot be probed in another subnet, and is this host for its own address', async () => {
    expect(await probe('arp', 'eth0', '10.98.0.2')).toMatchObject({ kind: 'not-probed' });
    expect(await probe('arp', 'eth0', '10.99.0.1')).toEqual({ kind: 'local' });
  });
});

describe('the DNS probe against dnsmasq', () => {
  it('returns an address, or none', async () => {
    expect(await probe('dns', '10.99.0.2', 'ghcr.io')).toEqual({ kind: 'resolved', address: '140.82.121.5' });
    expect(await probe('dns', '10.99.0.2', 'quay.io')).toEqual({ kind: 'unresolved' });
  });

  it('detects a server that resolves nonexistent names', async () => {
    expect(await probe('dns', '10.99.0.3', 'ghcr.io')).toEqual({ kind: 'wildcard', address: '10.9.9.9' });
  });

  it('reports an unreachable server', async () => {
    expect(await probeSilent('dns', '10.99.0.9', 'ghcr.io')).toEqual({ kind: 'silent' });
  });
});

describe('the packet size probe', () => {
  it('detects a path with a smaller MTU', async () => {
    expect(await probe('packets', 'eth0', '10.99.0.2', '1500')).toEqual({ kind: 'delivered', sizeBytes: 1500 });
    await ip('-n', theirs, 'link set eth0 mtu 1400');
    expect(await probe('packets', 'eth0', '10.99.0.2', '1500')).toEqual({ kind: 'lost', sizeBytes: 1500 });
    expect(await probe('packets', 'eth0', '10.99.0.2', '1400')).toEqual({ kind: 'delivered', sizeBytes: 1400 });
    await ip('-n', theirs, 'link set eth0 mtu 1500');
    expect(await probe('packets', 'eth0', '10.99.0.9', '1500')).toMatchObject({ kind: 'not-probed' });
  });
});

describe('the NTP probe against chrony', () => {
  it('finds no offset on the same host, by address or by name', async () => {
    const folder = await mkdtemp(join(tmpdir(), 'rackwright-chrony-'));
    const path = join(folder, 'chrony.conf');
    const said = ['local stratum 8', 'allow all', 'cmdport 0', `pidfile ${folder}/pid`, `bindcmdaddress ${folder}/s`];
    await writeFile(path, said.join('\n'));
    const chrony = new RunningProgram('setpriv', [
      ...`--pdeathsig KILL ip netns exec ${theirs} chronyd -d -x -u root -f ${path}`.split(' '),
    ]);
    servers.push(chrony);
    await chrony.until('chrony is ready', (printed) => (printed.includes('starting') ? true : undefined));
    await serveDns('10.99.0.4', '--host-record=ntp.example,10.99.0.2');
    const near = (found: unknown) => {
      const [{ aheadOfServer = Infinity } = {}] = (found as { servers: { aheadOfServer?: number }[] }).servers;
      expect(Math.abs(aheadOfServer)).toBeLessThan(20_000);
    };
    near(await probe('time', '10.99.0.2', '10.99.0.4'));
    near(await probe('time', 'ntp.example', '10.99.0.4'));
    expect(await probeSilent('time', '10.99.0.9', '10.99.0.4')).toEqual({ servers: [{ server: '10.99.0.9' }] });
    await rm(folder, { recursive: true });
  });
});
