import { type ChildProcess, execFile, spawn } from 'node:child_process';
import { once } from 'node:events';
import { createServer } from 'node:net';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { loadFactor } from '../../runner/load-factor.ts';

/** One member of a real etcd cluster, in its own process. */
export interface RealMember {
  readonly name: string;
  readonly endpoint: string;
  readonly child: ChildProcess;
  /** Runs etcdctl against this member and returns its output. */
  readonly etcdctl: (...words: readonly string[]) => Promise<string>;
}

export const etcdctlEnv = () => ({ ...process.env, ETCDCTL_API: '3' });

/** The default timeouts of etcdctl, grown with the load. Tests of lost quorum wait for them to expire. */
export const etcdctlTimeouts = (): readonly string[] => [
  `--dial-timeout=${Math.ceil(2 * loadFactor())}s`,
  `--command-timeout=${Math.ceil(5 * loadFactor())}s`,
];

/** A member that has exited never answers, however busy the computer is. */
const shortTimeout = ['--command-timeout=5s'];
const isRunning = ({ exitCode, signalCode }: ChildProcess): boolean => exitCode === null && signalCode === null;

export async function runEtcdctl(...words: readonly string[]): Promise<string> {
  // Snapshots have no timeout unless one is given.
  const timeouts = words.includes('snapshot') ? [] : etcdctlTimeouts();
  return (await promisify(execFile)('etcdctl', [...timeouts, ...words], { env: etcdctlEnv() })).stdout;
}

/**
 * Starts a new etcd cluster on a loopback address, with a data folder per member name, and waits until it serves.
 * `peers`: the peer URLs of members that were restored from a snapshot. `command`: an etcd other than the system's.
 * `advertise`: maps a member's listen URL to its advertised peer URL.
 */
export async function startEtcd(
  names: readonly string[],
  {
    address,
    directory,
    peers = [],
    flags = [],
    advertise = async (_name, url) => url,
    command: [program = 'etcd', ...words] = [],
  }: {
    address: string;
    directory: string;
    peers?: readonly string[];
    flags?: readonly string[];
    advertise?: (name: string, url: string) => Promise<string>;
    command?: readonly string[];
  },
): Promise<readonly RealMember[]> {
  const places = [];
  for (const [at, name] of names.entries()) {
    const listen = peers[at] ?? (await freeUrl(address));
    places.push({ name, client: await freeUrl(address), listen, peer: await advertise(name, listen) });
  }
  const all = places.map(({ name, peer }) => `${name}=${peer}`).join();
  const members = places.map(({ name, client, listen, peer }): RealMember => {
    const urls = ['--listen-client-urls', client, '--advertise-client-urls', client, '--listen-peer-urls', listen];
    const cluster = ['--initial-advertise-peer-urls', peer, '--initial-cluster', all];
    const data = ['--name', name, '--max-txn-ops', '5000', '--data-dir', join(directory, name)];
    const child = spawn(program, [...words, ...data, ...urls, ...cluster, ...flags], {
      stdio: ['pipe', 'ignore', 'pipe'],
    });
    return {
      ...{ name, endpoint: client, child },
      etcdctl: (...words) => runEtcdctl('--endpoints', client, ...(isRunning(child) ? [] : shortTimeout), ...words),
    };
  });
  await Promise.all(members.map(({ child }) => readyToServe(child)));
  return members;
}

export async function stopEtcd(members: readonly RealMember[]): Promise<void> {
  for (const { child } of members) if (isRunning(child) && child.kill('SIGKILL')) await once(child, 'exit');
}

/** Resolves when etcd is ready. Keeps reading stderr, because etcd exits if the pipe closes. */
const readyToServe = ({ stderr }: ChildProcess) =>
  new Promise<void>((ready, fail) => {
    let output = '';
    stderr?.on('data', (chunk: Buffer) => {
      output += chunk.toString();
      if (output.includes('ready to serve client requests')) ready();
    });
    stderr?.once('end', () => fail(new Error(`etcd exited: ${output}`)));
  });

export async function freeUrl(address: string): Promise<string> {
  const server = createServer().listen(0, address);
  await once(server, 'listening');
  const at = server.address();
  server.close();
  await once(server, 'close');
  return `http://${address}:${typeof at === 'object' ? at?.port : ''}`;
}
