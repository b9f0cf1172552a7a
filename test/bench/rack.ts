import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { RackMeasurement } from './rack-measurement.ts';

/**
 * `rack.js [SIZE…]`: runs `rackwright up` on simulated racks of increasing size, each in one process with its rack.
 * Prints a table, and fails only unless every machine was installed exactly once within the limit.
 */
const run = promisify(execFile);
const sizes = process.argv.slice(2).map(Number);
/** The pace of the demo: about ten times that of real machines. */
const speed = 1;
/** Per rack; several times what an idle host needs. */
const limitSeconds = 2400;
const measurements: RackMeasurement[] = [];
for (const size of sizes.length === 0 ? [10, 100, 1000] : sizes) {
  const program = new URL('./rack-measurement.js', import.meta.url).pathname;
  const parallel = Math.max(20, Math.ceil(size / 5));
  // 1,000 machines and the installer share one heap, which exceeds Node's default limit.
  const heap = '--max-old-space-size=12288';
  const { stdout } = await run(process.execPath, [heap, program, ...[size, speed, parallel, limitSeconds].map(String)]);
  const measured = JSON.parse(stdout) as RackMeasurement;
  measurements.push(measured);
  if (measured.exitCode === 0 && measured.written === size && measured.mostWrites === 1) continue;
  process.exitCode = 1;
  const { exitCode, fault, missing, waiting, written, mostWrites } = measured;
  const end = exitCode === null ? `not complete after ${limitSeconds} s` : `exit ${exitCode}, ${fault ?? 'no fault'}`;
  console.log(
    `${size} machines: ${end}; ${missing} not installed, ${written} disks written, at most ${mostWrites} times.`,
  );
  for (const line of waiting) console.log(`  ${line}`);
}

const megabytes = (bytes: number) => (bytes / 1e6).toFixed(0);
const rows: readonly (readonly [string, (measured: RackMeasurement) => string])[] = [
  ['found, checked and planned after, s', ({ planned }) => planned?.toFixed(1) ?? 'never'],
  ['all installed after, s', ({ installed }) => installed?.toFixed(1) ?? 'never'],
  ['handed off to Flux after, s', ({ whole }) => whole.toFixed(1)],
  ['simulated time, s', ({ lived }) => lived.toFixed(1)],
  ['CPU time, s', ({ cpu }) => cpu.toFixed(1)],
  ['CPU time per machine, s', ({ cpu, machines }) => (cpu / machines).toFixed(2)],
  ['peak resident memory, MB', ({ rssBytes }) => megabytes(rssBytes)],
  ['peak heap, MB', ({ heapBytes }) => megabytes(heapBytes)],
  ['event loop delay, mean, ms', ({ delay }) => delay.mean.toFixed(1)],
  ['event loop delay, 99th percentile, ms', ({ delay }) => delay.p99.toFixed(0)],
  ['event loop delay, maximum, ms', ({ delay }) => delay.max.toFixed(0)],
  ['events', ({ events }) => String(events)],
];
console.log(['', ...measurements.map(({ machines }) => `${machines} machines`)].map(pad).join(''));
for (const [what, show] of rows) console.log([what, ...measurements.map(show)].map(pad).join(''));
console.log('The command and the simulated machines, with the TLS of both sides, share one thread.');

function pad(cell: string, at: number): string {
  return at === 0 ? cell.padEnd(42) : cell.padStart(16);
}
