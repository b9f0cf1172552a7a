import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { KubeCredentials } from '../../fakes/kube-credentials.ts';
import { freePorts } from '../free-ports.ts';
import type { ControlPlanePrograms } from './build-control-plane.ts';

export interface ControlPlane {
  readonly port: number;
  stop(): Promise<void>;
}

/** Starts a kube-apiserver on loopback, with the `etcd` at these URLs or with its own. `stop` deletes its data. */
export async function startControlPlane(
  programs: ControlPlanePrograms,
  credentials: KubeCredentials,
  etcd?: readonly string[],
): Promise<ControlPlane> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwright-kube-'));
  const file = (name: string, content: string) => {
    writeFileSync(join(folder, name), content, { mode: 0o600 });
    return join(folder, name);
  };
  const [port = 0, etcdPort = 0] = await freePorts(2);
  const serverKey = file('server.key', credentials.server.key);
  const flags = {
    'bind-address': '127.0.0.1',
    'secure-port': String(port),
    // Only written to an Endpoints object, which no test reads.
    'advertise-address': '192.0.2.1',
    'endpoint-reconciler-type': 'none',
    'tls-cert-file': file('server.crt', credentials.server.crt),
    'tls-private-key-file': serverKey,
    'client-ca-file': file('ca.crt', credentials.authority.crt),
    'service-account-issuer': 'https://kubernetes.default.svc',
    'service-account-key-file': serverKey,
    'service-account-signing-key-file': serverKey,
    'service-cluster-ip-range': '10.96.0.0/16',
    'authorization-mode': 'RBAC',
    'anonymous-auth': 'false',
  };
  const args = Object.entries(flags).map(([name, value]) => `--${name}=${value}`);
  const running = new AsyncDisposableStack();
  running.defer(() => rmSync(folder, { recursive: true, force: true }));
  const ownEtcd = `http://127.0.0.1:${etcdPort}`;
  if (etcd === undefined) running.defer(startProcess(programs.etcd, loneEtcdFlags(ownEtcd), folder));
  running.defer(
    startProcess(
      programs.apiserver,
      [`--etcd-servers=${etcd?.join() ?? ownEtcd}`, '--allow-privileged=true', ...args],
      folder,
    ),
  );
  return { port, stop: () => running.disposeAsync() };
}

function loneEtcdFlags(url: string): readonly string[] {
  // A Unix socket in the working directory. etcd requires the host:port form.
  const peer = 'unix://peer:1';
  return [
    ...['--unsafe-no-fsync', '--log-level=error', `--listen-client-urls=${url}`, `--advertise-client-urls=${url}`],
    ...[`--listen-peer-urls=${peer}`, `--initial-advertise-peer-urls=${peer}`, `--initial-cluster=default=${peer}`],
  ];
}

/**
 * Starts a program that cannot outlive this process. Returns a stop function, which rejects with the last output if the
 * program had already exited.
 */
export function startProcess(executable: string, args: readonly string[], cwd: string): () => Promise<void> {
  const child = spawn('setpriv', ['--pdeathsig', 'KILL', executable, ...args], {
    cwd,
    stdio: ['ignore', 'ignore', 'pipe'],
  });
  let output = '';
  child.stderr.on('data', (chunk: Buffer) => {
    output = `${output}${chunk.toString()}`.slice(-4000);
  });
  const ended = once(child, 'exit');
  return async () => {
    const hadExited = child.exitCode !== null;
    child.kill('SIGKILL');
    await ended;
    if (hadExited) throw new Error(`${executable} exited unexpectedly:\n${output}`);
  };
}
