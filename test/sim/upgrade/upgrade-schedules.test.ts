import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { connectKube, isCordoned } from '../../../cluster/index.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import type { MachineFault } from '../../../simulator/scenario.ts';
import { describeRun, faultsOf } from '../harness/expect-exit.ts';
import { isExhaustive, sampleOne } from '../harness/sampling.ts';
import { secondComputerWithKeys } from '../harness/second-computer.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 1 };
const names = ['cp-1', 'cp-2', 'cp-3', 'node-1'] as const;
type Name = (typeof names)[number];
let life = 0;

/**
 * The faults injected into one upgrade. On a failure, fast-check shrinks the schedule to the smallest that still fails.
 */
interface Schedule {
  readonly faults: readonly { readonly machine: Name; readonly fault: MachineFault }[];
  /** The VIP is unreachable for a minute after this machine goes down. */
  readonly staleAddress: Name | undefined;
  /** A PodDisruptionBudget always blocks the eviction of this machine's pod. */
  readonly stuckOn: Name | undefined;
  /** The command's clock jumps after this many journal records. */
  readonly leap: { readonly after: number; readonly hours: number } | undefined;
  /** An operator at another computer runs the same upgrade concurrently. */
  readonly isTwo: boolean;
  /** For each run, the number of journal records after which it gets SIGKILL. */
  readonly kills: readonly number[];
}

const machine = fc.constantFrom(...names);
const kinds = ['upgrade-panics', 'upgrade-hangs', 'upgrade-fails', 'upgrade-unheard', 'shutdown-hangs'] as const;
const fault = fc.constantFrom(...kinds).map((kind) => ({ kind, times: 1 }));
const maybe = <T>(some: fc.Arbitrary<T>) => fc.option(some, { nil: undefined });
const schedules: fc.Arbitrary<Schedule> = fc.record({
  faults: fc.uniqueArray(fc.record({ machine, fault }), { maxLength: 2, selector: (one) => one.machine }),
  staleAddress: maybe(machine),
  stuckOn: maybe(machine),
  leap: maybe(fc.record({ after: fc.integer({ min: 2, max: 20 }), hours: fc.constantFrom(-8760, -1, 1, 8760) })),
  isTwo: fc.boolean(),
  kills: fc.array(fc.integer({ min: 2, max: 20 }), { maxLength: 2 }),
});

const nothing: Schedule = {
  ...{ faults: [], staleAddress: undefined, stuckOn: undefined, leap: undefined, isTwo: false, kills: [] },
};
const only = (name: Name, kind: MachineFault['kind']) => [{ machine: name, fault: { kind, times: 1 } as MachineFault }];

/** These cover every kind of fault. An ordinary run plays one of them. */
const examples: readonly (Partial<Schedule> & { readonly what: string })[] = [
  {
    what: 'a machine rolls back, two operators upgrade at once, one is killed, and the VIP is unreachable',
    ...{ faults: only('cp-2', 'upgrade-panics'), staleAddress: 'cp-1', isTwo: true, kills: [9] },
  },
  {
    what: 'a shutdown hangs and a PodDisruptionBudget blocks an eviction',
    ...{ faults: only('cp-1', 'shutdown-hangs'), stuckOn: 'node-1' },
  },
  {
    what: 'a machine never comes back, the local clock jumps by a year, and the command is killed',
    ...{ faults: only('cp-3', 'upgrade-hangs'), leap: { after: 5, hours: 8760 }, kills: [9] },
  },
  { what: "the installer's stream is half-open", faults: only('cp-1', 'upgrade-unheard') },
];

/**
 * How long the operator waits for progress. After that the run is interrupted, and machines that did not come back are
 * power-cycled.
 */
const waitTimeout = minutes(4);

/** Runs the command once, and presses Ctrl-C when it stops making progress. */
async function runOnce(
  testRack: TestRack,
  argv: readonly string[],
  { staleAddress, leap }: Schedule,
  killAfter?: number,
) {
  const over = new AbortController();
  let interrupt = () => undefined as unknown;
  let heard = testRack.clock.monotonic();
  const watching = (async () => {
    while (!over.signal.aborted) {
      await testRack.clock.sleep(seconds(10), over.signal);
      if (testRack.clock.monotonic() - heard > waitTimeout) interrupt();
    }
  })();
  const run = await testRack.run(['upgrade', ...argv, '--yes'], {
    ...(killAfter === undefined ? {} : { killAfter }),
    ...(leap === undefined ? {} : { leaps: [leap] }),
    onEvent: (event, leave) => {
      interrupt = leave;
      if (event.type === 'step.done' || event.type === 'step.started') heard = testRack.clock.monotonic();
      if (event.type !== 'step.started' || event.step !== `upgrade/${staleAddress}`) return;
      void testRack.rack.setKubernetes('down');
      void testRack.clock.sleep(minutes(1)).then(() => testRack.rack.setKubernetes('up'));
    },
  });
  over.abort();
  await watching;
  return run;
}

async function keepPodOn(testRack: TestRack, node: string): Promise<void> {
  const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
  const metadata = { name: 'ledger', namespace: 'default', labels: { app: 'ledger' } };
  await kube.apply({ apiVersion: 'v1', kind: 'Pod', metadata, spec: { nodeName: node } });
  await kube.apply({
    ...{ apiVersion: 'policy/v1', kind: 'PodDisruptionBudget', metadata: { name: 'ledger', namespace: 'default' } },
    spec: { minAvailable: 1, selector: { matchLabels: { app: 'ledger' } } },
  });
  await kube.close();
}

/** Returns the number of installs on each machine. */
async function live(schedule: Schedule, number: number): Promise<Readonly<Record<string, number>>> {
  const { faults, stuckOn, isTwo, kills } = schedule;
  const options = {
    change: (scenario: Parameters<typeof resizeScenario>[0]) => {
      const small = resizeScenario(scenario, size);
      const of = (name: string) => faults.filter((one) => one.machine === name).map((one) => one.fault);
      return { ...small, machines: small.machines.map((one) => ({ ...one, faults: of(one.name) })) };
    },
    changeFile: (text: string) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
  };
  const written: Record<string, number> = {};
  await withTestRack(number, { ...options, isInstalled: true }, async (testRack) => {
    await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
    if (stuckOn !== undefined) await keepPodOn(testRack, stuckOn);
    const second = isTwo ? runOnce(testRack, await secondComputerWithKeys(testRack), schedule) : undefined;
    const runs = [await runOnce(testRack, ['rack.yaml'], schedule, kills[0])];
    if (second !== undefined) runs.push(await second);
    // The operator attends only to unreachable machines.
    for (const { machine: name, fault: one } of faults) {
      if (one.kind !== 'shutdown-hangs') continue;
      const hanging = testRack.rack.machine(name);
      await hanging.powerOff();
      hanging.powerOn();
    }
    // The operator repeats the command whatever its result. The last run has a correct clock, because a wrong one may
    // have stopped a run.
    for (const killAfter of kills.slice(1)) runs.push(await runOnce(testRack, ['rack.yaml'], schedule, killAfter));
    runs.push(await runOnce(testRack, ['rack.yaml'], { ...schedule, leap: undefined }));
    await check(testRack, schedule, runs);
    for (const [name, { upgrades }] of testRack.rack.statistics().machines) written[name] = upgrades.length;
  });
  return written;
}

/** Asserts the invariants that hold for every outcome. */
async function check(testRack: TestRack, { faults, stuckOn }: Schedule, runs: readonly CommandRun[]): Promise<void> {
  const { machines, departures } = testRack.rack.statistics();
  const story = runs.map(describeRun).join('\n');
  for (const { hostname, othersDown } of departures) expect([hostname, ...othersDown], story).toEqual([hostname]);
  for (const name of names) expect(machines.get(name)?.upgrades.length, `${name}: ${story}`).toBeLessThanOrEqual(1);
  const isDoomed = stuckOn !== undefined || faults.some((one) => /^upgrade-(panics|hangs)$/.test(one.fault.kind));
  for (const run of runs) {
    const codes = faultsOf(run).map(({ code }) => code);
    expect(codes, story).not.toContain('core/unexpected');
    if (run.signal === null && run.exitCode !== 0 && run.exitCode !== 130) expect(codes, story).not.toEqual([]);
    expect(run.err, story).toBe('');
    if (isDoomed) expect(run.exitCode, story).not.toBe(0);
  }
  const kube = connectKube((await testRack.file('demo.kubeconfig')).text);
  // The power-cycled machine may have held the VIP.
  while (!(await kube.readyz().catch(() => false))) await testRack.clock.sleep(seconds(5));
  const cordoned = (await kube.list('v1', 'Node')).filter(isCordoned).map(({ metadata }) => metadata.name);
  await kube.close();
  // Only machines that did not come back stay cordoned.
  const unhealthy = faults.map((one) => one.machine as string);
  expect(
    cordoned.filter((name) => !unhealthy.includes(name)),
    story,
  ).toEqual([]);
}

describe('an upgrade never takes a second control plane down or installs twice', () => {
  it.concurrent.each(sampleOne('upgrade-schedules', examples))('when $what', async ({ what: _, ...schedule }) => {
    // The run got far enough to hit its fault.
    const struck = Object.fromEntries((schedule.faults ?? []).map((one) => [one.machine, 1]));
    expect(await live({ ...nothing, ...schedule }, [242, 243, 244, 249][life++]!)).toMatchObject(struck);
  });

  // A fixed seed makes the suite reproducible. Pass another one to explore more schedules.
  if (isExhaustive)
    it.concurrent.each([250, 251, 252, 253])('under random faults on rack %i', (number) =>
      fc.assert(
        fc.asyncProperty(schedules, async (schedule) => {
          await live(schedule, number);
        }),
        { seed: 20_260_102 + number, numRuns: 8 },
      ),
    );
});
