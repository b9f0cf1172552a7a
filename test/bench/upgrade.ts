import { resolve } from 'node:path';
import { millis } from '../../core/values/millis.ts';
import { type ProcessReport, reportName } from '../attack/process-report.ts';
import { setup } from '../sim/harness/bundle-program.ts';

/**
 * `npm run bench:upgrade [MACHINES]`: runs the real command in its own process against a simulated rack. Measures the
 * cost of planning an upgrade of all machines with every gate evaluated, then Rackwright's overhead per machine, on
 * four workers in real time.
 */
const [machines = 1000] = process.argv.slice(2).map(Number);
const goal = { planSeconds: 10, megabytes: 500, lostSeconds: 2 };
/** How long a machine has to stay healthy. */
const requiredSeconds = 30;

const removeProgram = await setup();
const { startLargeTestRack } = await import('../sim/harness/start-large-test-rack.ts');
const launch = [process.execPath, '--import', resolve('dist/test/attack/watch-process.js')];
const upgrade = ['upgrade', 'rack.yaml', '--only', 'os'];

async function installed(size: number, isRealTime = false) {
  const testRack = await startLargeTestRack({ machines: size, speed: 1, isRealTime, launch });
  const { exitCode, events } = await testRack.up(['--yes', '--parallel', '200']);
  if (exitCode !== 0) throw new Error(`not installed: ${JSON.stringify(events.at(-1))}`);
  await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
  return testRack;
}

const reportGoal = (what: string, figure: number, most: number) =>
  console.log(
    `${what.padEnd(62)} ${figure.toFixed(1).padStart(7)}   goal ${most}: ${figure <= most ? 'met' : 'missed'}`,
  );

async function measurePlan(): Promise<void> {
  const testRack = await installed(machines);
  const startedAt = performance.now();
  let [read, planned] = [NaN, NaN];
  // Without --yes, the command ends at its confirmation prompt.
  const { events } = await testRack.run(upgrade, {
    onEvent({ type }) {
      if (type === 'step.done') read = (performance.now() - startedAt) / 1000;
      if (type === 'plan.proposed') planned = (performance.now() - startedAt) / 1000;
    },
  });
  const { memoryMebibytes, cpuSeconds } = JSON.parse((await testRack.file(reportName)).text) as ProcessReport;
  await testRack.close();
  const { gates = [] } = events.find((event) => event.type === 'plan.proposed')?.plan ?? {};
  const passed = gates.find(({ gate, status }) => gate === 'boot-entry' && status === 'pass')?.machines.length;
  if (passed !== machines)
    throw new Error(`the gates of ${passed} machines have passed: ${JSON.stringify(events.at(-1))}`);
  reportGoal(`${machines} machines planned, with all gates evaluated, s`, planned - read, goal.planSeconds);
  console.log(
    `  startup and initial read before that: ${read.toFixed(1)} s; total CPU time: ${cpuSeconds.toFixed(1)} s`,
  );
  reportGoal('peak resident memory, MB', memoryMebibytes * 1.048576, goal.megabytes);
}

async function measureOverhead(): Promise<void> {
  const testRack = await installed(7, true);
  const workers = [4, 5, 6, 7].map((at) => `m-000${at}`);
  /** Start and completion time of each step, in milliseconds of the rack's clock. */
  const [started, done] = [new Map<string, number>(), new Map<string, number>()];
  // The machine's own time runs from the upgrade call until it removes its fallback entry.
  const own = workers.map(async (name) => {
    const install = testRack.rack.machine(name).disks[0]?.install;
    while (install?.boot.running !== 'Talos-v1.13.9.efi' || install.meta.has(6)) await testRack.clock.sleep(millis(20));
    return testRack.clock.monotonic() - (started.get(`upgrade/${name}`) ?? NaN);
  });
  const { exitCode } = await testRack.run([...upgrade, '--yes', ...workers.flatMap((name) => ['--machine', name])], {
    onEvent(event) {
      if (event.type === 'step.started') started.set(event.step, testRack.clock.monotonic());
      if (event.type === 'step.done') done.set(event.step, testRack.clock.monotonic());
    },
  });
  if (exitCode !== 0) throw new Error(`the upgrade exited with ${exitCode}`);
  const total = (done.get('uncordon/m-0007') ?? NaN) - (done.get('backup-etcd') ?? NaN);
  const ours = (await Promise.all(own)).reduce((rest, span) => rest - span, total);
  await testRack.close();
  reportGoal(
    'overhead per machine, excluding required waits, s',
    ours / 1000 / workers.length - requiredSeconds,
    goal.lostSeconds,
  );
}

await measurePlan();
await measureOverhead();
await removeProgram();
