import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import type { MachineFault } from '../../../simulator/scenario.ts';
import { describeRun, faultsOf } from '../harness/expect-exit.ts';
import { isExhaustive, sampleIndex } from '../harness/sampling.ts';
import { type CommandRun, startTestRack } from '../harness/start-test-rack.ts';

const size = { controlPlanes: 1, workers: 1 };
const names = ['cp-1', 'node-1'] as const;
const speed = 20;
let number = 190;

/**
 * The faults injected into one install. On a failure, fast-check shrinks the schedule to the smallest that still fails.
 */
interface Schedule {
  readonly faults: readonly { readonly machine: (typeof names)[number]; readonly fault: MachineFault }[];
  /** The unknown machine has the same UUID as this machine. */
  readonly twin: (typeof names)[number] | undefined;
  /** For each run, the number of journal records after which it gets SIGKILL. */
  readonly kills: readonly number[];
  /** The machine loses power once, when this step starts. */
  readonly powerCut: { readonly machine: (typeof names)[number]; readonly step: string } | undefined;
}

const machine = fc.constantFrom(...names);
const fault: fc.Arbitrary<MachineFault> = fc.oneof(
  fc.record({ kind: fc.constant('lossy' as const), rate: fc.constantFrom(0.05, 0.15) }),
  fc.record({ kind: fc.constant('install-fails' as const), times: fc.constantFrom(1, 2) }),
  fc.record({ kind: fc.constant('back-in-maintenance' as const), times: fc.constant(1) }),
  fc.record({ kind: fc.constant('slow' as const), factor: fc.constantFrom(2, 4) }),
  fc.record({ kind: fc.constant('reboot-loop' as const), times: fc.constantFrom(1, 3) }),
  fc.record({
    kind: fc.constant('clock-skew' as const),
    seconds: fc.constantFrom(-86_400, -60, 30, 3600),
    timeServer: fc.constantFrom('agrees' as const, { setsInBoot: 1 }, { setsInBoot: 2 }),
  }),
);
const schedules: fc.Arbitrary<Schedule> = fc.record({
  faults: fc.uniqueArray(fc.record({ machine, fault }), { maxLength: 2, selector: (one) => one.machine }),
  twin: fc.option(machine, { nil: undefined, freq: 5 }),
  kills: fc.array(fc.integer({ min: 2, max: 20 }), { maxLength: 2 }),
  powerCut: fc.option(
    fc.record({ machine, step: fc.constantFrom('install/cp-1', 'bootstrap-etcd', 'install/node-1', 'kubeconfig') }),
    { nil: undefined },
  ),
});

/** Fault kinds that a small random sample may miss. */
const examples: [Schedule][] = [
  [
    {
      faults: [
        { machine: 'cp-1', fault: { kind: 'clock-skew', seconds: -86_400, timeServer: { setsInBoot: 2 } } },
        { machine: 'node-1', fault: { kind: 'reboot-loop', times: 3 } },
      ],
      ...{ twin: undefined, kills: [9], powerCut: undefined },
    },
  ],
  [
    {
      faults: [{ machine: 'node-1', fault: { kind: 'clock-skew', seconds: 3600, timeServer: 'agrees' } }],
      ...{ twin: undefined, kills: [], powerCut: { machine: 'cp-1', step: 'bootstrap-etcd' } },
    },
  ],
];

async function live({ faults, twin, kills, powerCut }: Schedule) {
  const testRack = await startTestRack({
    number: ++number,
    speed,
    change: (scenario) => {
      const small = resizeScenario(scenario, size);
      const uuid = small.machines.find(({ name }) => name === twin)?.uuid;
      return {
        ...small,
        machines: small.machines.map((one) => ({
          ...one,
          faults: faults.filter((each) => each.machine === one.name).map((each) => each.fault),
          ...(one.name === 'stranger' && uuid !== undefined ? { uuid } : {}),
        })),
      };
    },
    changeFile: (text) => resizeRackFile(text, size),
  });
  const runs: CommandRun[] = [];
  let isCut = false;
  let cutting: Promise<void> = Promise.resolve();
  const cut = (name: string) => {
    const one = testRack.rack.machine(name);
    isCut = true;
    cutting = one.powerOff().then(() => one.powerOn());
  };
  try {
    for (const killAfter of [...kills, undefined]) {
      const run = await testRack.up(['--yes', '--confirm', 'demo', '--wait', '4'], {
        ...(killAfter === undefined ? {} : { killAfter }),
        onEvent: (event) => {
          const isMoment = powerCut !== undefined && event.type === 'step.started' && event.step === powerCut.step;
          if (isMoment && !isCut) cut(powerCut.machine);
        },
      });
      await cutting;
      runs.push(run);
    }
    return { runs, statistics: testRack.rack.statistics() };
  } finally {
    await testRack.close();
  }
}

describe('rackwright up under random faults', () => {
  it('ends with a cluster or a named fault, and never wipes or bootstraps twice', async () => {
    const property = fc.asyncProperty(schedules, async (schedule) => {
      const { runs, statistics } = await live(schedule);
      for (const [name, { wipes }] of statistics.machines) {
        const count = [...wipes.values()].reduce((sum, one) => sum + one, 0);
        expect([name, count]).toEqual([name, name === 'stranger' ? 0 : Math.min(count, 1)]);
      }
      expect(statistics.bootstraps).toBeLessThanOrEqual(1);
      const last = runs.at(-1)!;
      const story = describeRun(last);
      expect([last.signal, last.err], story).toEqual([null, '']);
      const faults = faultsOf(last).map(({ code }) => code);
      if (last.exitCode === 0) expect(statistics.etcdMembers).toMatchObject([{ hostname: 'cp-1', isLearner: false }]);
      else expect(faults, story).not.toEqual([]);
      expect(faults, story).not.toContain('core/unexpected');
    });
    await fc.assert(property, {
      numRuns: isExhaustive ? 30 : 4,
      seed: sampleIndex('install-schedules', 2 ** 31),
      endOnFailure: false,
      examples,
    });
  });
});
