import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle } from '../../packaging/bundle.ts';
import { buildGo } from '../peers/build-go.ts';
import { setup } from '../sim/harness/bundle-program.ts';
import type { TestRack } from '../sim/harness/start-test-rack.ts';
import { type Command, diff, getMachines, status, upGoal, upgradePlan } from './day2/commands.ts';
import { measure, measuredNode, peakMebibytes, runIn } from './day2/measure-command.ts';
import { type Comparison, cellOf, comparisonTable, type Measurement, scaleTable } from './day2/tables.ts';
import { readWithTalosctl } from './day2/talosctl.ts';

/**
 * `npm run bench:day2 -- [SIZE…] [--compare-at SIZE]`: installs a simulated rack of each size once, measures the
 * commands on it, and compares `get machines` with talosctl at one size. Prints progress to standard error and Markdown
 * tables to standard output. It fails for a wrong result, not for a missed goal.
 */
const { values, positionals } = parseArgs({
  options: { 'compare-at': { type: 'string', default: '100' } },
  allowPositionals: true,
});
const sizes = (positionals.length === 0 ? [10, 100, 1000] : positionals.map(Number)).toSorted((a, b) => a - b);
const compareAt = Number(values['compare-at']);
if (![...sizes, compareAt].every((size) => Number.isInteger(size) && size > 0)) {
  console.error('usage: npm run bench:day2 -- [SIZE…] [--compare-at SIZE]');
  process.exit(4);
}

await mkdir('dist', { recursive: true });
const programFolder = await mkdtemp(join(resolve('dist'), 'bench-'));
await bundle(programFolder);
const rackwright = [...measuredNode, join(programFolder, 'rackwright.js')];
const removeSimulatedProgram = await setup();
// This module reads the location of the bundle when it loads.
const { startLargeTestRack } = await import('../sim/harness/start-large-test-rack.ts');

const measurements: Measurement[] = [];
const comparisons: Comparison[] = [];

function fail(message: string): void {
  console.error(message);
  process.exitCode = 1;
}

function record(measurement: Measurement, output: string): void {
  measurements.push(measurement);
  console.error(`${measurement.machines} machines, ${measurement.title}: ${cellOf(measurement)}`);
  if (!measurement.isRight) fail(output.slice(-2000));
}

/** `up` runs on the rack's clock, so that no machine times out because one process simulates them all. */
async function measureUp(rack: TestRack, machines: number): Promise<boolean> {
  const { result, ...cost } = await measure(() => rack.up(['--yes', '--parallel', '200']));
  const isRight = result.exitCode === 0;
  const mebibytes = peakMebibytes(rack.folder);
  record({ title: '`up`', goal: upGoal, machines, ...cost, mebibytes, isRight }, result.out + result.err);
  return isRight;
}

async function measureCommand({ title, argv, goal, isRight }: Command, { folder }: TestRack, machines: number) {
  const { result, ...cost } = await measure(() => runIn(folder, [...rackwright, ...argv]));
  const measured = { ...cost, mebibytes: peakMebibytes(folder), isRight: isRight(result, machines) };
  record({ title, goal, machines, ...measured }, result.out + result.err);
}

async function compareWithTalosctl({ rack, folder }: TestRack, machines: number): Promise<void> {
  const program = await buildGo('talosctl');
  for (const roundTrip of [100, 0]) {
    rack.setRoundTrip(roundTrip);
    const ours = await measure(() => runIn(folder, [...rackwright, ...getMachines.argv]));
    if (!getMachines.isRight(ours.result, machines)) throw new Error(`get machines is wrong at ${roundTrip} ms`);
    comparisons.unshift({ roundTrip, ours, talosctl: await measure(() => readWithTalosctl(program, folder)) });
  }
}

async function measureRack(machines: number): Promise<void> {
  const rack = await startLargeTestRack({ machines, speed: 1, launch: measuredNode });
  try {
    if (!(await measureUp(rack, machines))) return;
    for (const command of [status, getMachines, diff]) await measureCommand(command, rack, machines);
    if (machines === compareAt) {
      await compareWithTalosctl(rack, machines).catch((thrown: unknown) => fail(String(thrown)));
      rack.rack.setRoundTrip(0);
    }
    await rack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
    await measureCommand(upgradePlan, rack, machines);
  } finally {
    await rack.close();
  }
}

for (const size of sizes)
  await measureRack(size).catch((thrown: unknown) => fail(`${size} machines: ${String(thrown)}`));
console.log(scaleTable(measurements));
if (comparisons.length > 0) console.log(`\n${comparisonTable(compareAt, comparisons)}`);
const minutes = performance.now() / 60_000;
console.log(`\nThe run took ${minutes.toFixed(1)} minutes. The goal for the default sizes is less than 15.`);
await Promise.all([removeSimulatedProgram(), rm(programFolder, { recursive: true })]);
