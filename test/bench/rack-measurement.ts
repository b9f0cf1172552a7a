import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { monitorEventLoopDelay } from 'node:perf_hooks';
import { PassThrough } from 'node:stream';
import { stringify } from 'yaml';
import { nodeWorld } from '../../bin/node-world.ts';
import { runCli } from '../../bin/run-cli.ts';
import type { StampedEvent } from '../../core/event.ts';
import { largeRack } from '../../simulator/large-rack.ts';
import { startRack } from '../../simulator/sim-rack.ts';
import { shareTime } from '../../simulator/time/shared-time.ts';

/**
 * Measures `rackwright up` on one simulated rack, both in this process, and prints JSON that includes memory use and
 * event loop delay. Arguments: machine count, maximum time scale, install parallelism, and a time limit in seconds,
 * after which partial results are printed. The command is the real one but uses the rack's clock, which slows down when
 * this process cannot keep up.
 */
export interface RackMeasurement {
  readonly machines: number;
  /** `null`: the time limit was reached. */
  readonly exitCode: number | null;
  /** The fault title, if the run failed. */
  readonly fault?: string;
  /** Number of machines not installed; `waiting` has some of their wait reasons. */
  readonly missing: number;
  readonly waiting: readonly string[];
  /** Seconds from the start until the plan was proposed, all machines were installed, and the run ended. */
  readonly planned: number | null;
  readonly installed: number | null;
  readonly whole: number;
  /** Simulated seconds that elapsed. */
  readonly lived: number;
  /** CPU seconds of the process: command and simulated rack. */
  readonly cpu: number;
  readonly rssBytes: number;
  readonly heapBytes: number;
  /** Event loop delay in milliseconds. */
  readonly delay: { readonly mean: number; readonly p99: number; readonly max: number };
  readonly events: number;
  /** Number of disks written; `mostWrites` is the highest count for one disk. */
  readonly written: number;
  readonly mostWrites: number;
}

const [machines = 10, speed = 1, parallel = 20, limitSeconds = 1800] = process.argv.slice(2).map(Number);
const bootServer = { address: '127.0.0.1', dhcpPort: 20_106, proxyDhcpPort: 21_106, tftpPort: 22_106 };
const folder = await mkdtemp(join(tmpdir(), 'rackwright-bench-'));
const { scenario, rackFile } = largeRack({
  machines,
  speed,
  bootServer,
  httpPort: 23_106,
  ukiPath: 'talos.efi',
  fluxManifestPath: resolve('simulator/flux-install.yaml'),
});
await writeFile(join(folder, 'talos.efi'), Buffer.alloc(400_000, 'UKI'));
await writeFile(join(folder, 'rack.yaml'), stringify(rackFile));
const time = shareTime({ speed });
const rack = await startRack(scenario, time.clock);

const resolution = 10;
const late = monitorEventLoopDelay({ resolution });
let heapBytes = 0;
const sampling = setInterval(() => (heapBytes = Math.max(heapBytes, process.memoryUsage().heapUsed)), 1000);
const startedAt = performance.now();
const elapsedSeconds = () => (performance.now() - startedAt) / 1000;
let events = 0;
let planned: number | null = null;
let installed: number | null = null;
const reasons = new Map<string, string>();
let left = machines;
let last: StampedEvent | undefined;

const out = new PassThrough();
let rest = '';
out.setEncoding('utf8').on('data', (chunk: string) => {
  const lines = (rest + chunk).split('\n');
  rest = lines.pop() ?? '';
  for (const line of lines) note(JSON.parse(line) as StampedEvent);
});

function note(event: StampedEvent): void {
  events += 1;
  last = event;
  if (event.type === 'plan.proposed') planned = elapsedSeconds();
  if (event.type === 'step.waiting') reasons.set(event.step, event.reason);
  if (event.type !== 'step.done') return;
  reasons.delete(event.step);
  if (event.step.startsWith('install/') && --left === 0) installed = elapsedSeconds();
}

const limit = setTimeout(() => {
  report(null);
  process.exit(0);
}, limitSeconds * 1000);
late.enable();
rack.powerOn();
const exitCode = await runCli(['up', 'rack.yaml', '--yes', '-o', 'json', '--parallel', String(parallel)], {
  ...nodeWorld,
  host: { ...nodeWorld.host, isClockSynchronized: async () => true },
  clock: time.clock,
  env: { HOME: folder },
  workingDirectory: folder,
  out,
});
report(exitCode);
await rack.close();
await time.close();
await rm(folder, { recursive: true, force: true });
process.exit(0);

function report(exit: number | null): void {
  clearTimeout(limit);
  late.disable();
  clearInterval(sampling);
  const { userCPUTime, systemCPUTime, maxRSS } = process.resourceUsage();
  const writes = [...rack.statistics().machines.values()].flatMap(({ wipes }) => [...wipes.values()]);
  const measured: RackMeasurement = {
    machines,
    exitCode: exit,
    ...(last?.type === 'run.finished' && last.fault !== undefined ? { fault: last.fault.title } : {}),
    missing: left,
    waiting: [...reasons].slice(0, 3).map(([step, reason]) => `${step}: ${reason}`),
    planned,
    installed,
    whole: elapsedSeconds(),
    lived: time.clock.monotonic() / 1000,
    cpu: (userCPUTime + systemCPUTime) / 1e6,
    rssBytes: maxRSS * 1024,
    heapBytes,
    // The histogram includes its own sampling interval, `resolution`.
    delay: {
      mean: Math.max(0, late.mean / 1e6 - resolution),
      p99: Math.max(0, late.percentile(99) / 1e6 - resolution),
      max: Math.max(0, late.max / 1e6 - resolution),
    },
    events,
    written: writes.filter((count) => count > 0).length,
    mostWrites: Math.max(...writes),
  };
  console.log(JSON.stringify(measured));
}
