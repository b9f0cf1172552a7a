import { execFileSync } from 'node:child_process';
import { isInstalled, load, type Server } from '../bench-process.ts';
import type { BootBench } from './boot-bench.ts';

export interface TftpLoad {
  readonly failed: number;
  readonly megabytesPerSecond: number;
  readonly timeouts: number;
  readonly p50Millis: number;
}

/** One run of the load client. */
export interface TftpWork {
  /** Relative to the benchmark directory. */
  readonly file: string;
  readonly window: number;
  readonly atOnce: number;
  readonly inAll: number;
  readonly lossPercent?: number;
  readonly roundTripMillis?: number;
  /** Seed of the packet loss. */
  readonly seed?: number;
}

export interface TftpServer {
  readonly name: string;
  readonly run: (work: TftpWork) => Promise<TftpLoad>;
}

const ourName = 'talos-amd64.efi';

/** Runs the load client against a server. `name` is the remote file name, if it differs from the local one. */
function tftpLoadOf(bench: BootBench, client: string, port: number, name?: string): TftpServer['run'] {
  return ({ file, window, atOnce, inAll, lossPercent = 0, roundTripMillis = 0, seed = 1 }) =>
    load<TftpLoad>(client, [
      ...[port, name ?? file, bench.path(file), 1468],
      ...[window, atOnce, inAll, lossPercent, roundTripMillis, seed],
    ]);
}

export const ourTftp = (bench: BootBench, client: string, name: string, port: number): TftpServer => ({
  name,
  run: tftpLoadOf(bench, client, port, ourName),
});

/**
 * Starts the installed TFTP peers on the benchmark directory, runs `measure`, then stops them, because every benchmark
 * uses the same ports. dnsmasq needs root and port 69, and does not support windowsize.
 */
export async function withTftpPeers(
  bench: BootBench,
  client: string,
  measure: (bench: BootBench, client: string, peers: readonly TftpServer[]) => Promise<void>,
): Promise<void> {
  const { directory } = bench;
  const peers: TftpServer[] = [];
  const running: Server[] = [];
  const start = async (command: readonly string[]) => running.push(await bench.start(command));
  execFileSync('chmod', ['755', directory]);
  if (isInstalled('atftpd')) {
    await start([
      ...['atftpd', '--daemon', '--no-fork', '--port', '6969', '--bind-address', '127.0.0.1'],
      ...['--user', 'nobody.nogroup', '--maxthread', '1000', '--verbose=0', directory],
    ]);
    peers.push({ name: 'atftpd', run: tftpLoadOf(bench, client, 6969) });
  }
  if (isInstalled('dnsmasq') && process.getuid?.() === 0) {
    await start([
      ...['dnsmasq', '--keep-in-foreground', '--conf-file=/dev/null', '--pid-file=', '--port=0', '--user=root'],
      ...['--quiet-tftp', '--enable-tftp=lo', `--tftp-root=${directory}`, '--tftp-max=1000'],
      ...['--listen-address=127.0.0.1', '--bind-interfaces'],
    ]);
    peers.push({ name: 'dnsmasq', run: tftpLoadOf(bench, client, 69) });
  }
  try {
    await measure(bench, client, peers);
  } finally {
    for (const server of running) await server.stop();
  }
}
