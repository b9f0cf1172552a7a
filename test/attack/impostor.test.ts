import { describe, expect, it } from 'vitest';
import { minutes } from '../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import type { RackScenario } from '../../simulator/scenario.ts';
import { expectExit, faultsOf } from '../sim/harness/expect-exit.ts';
import type { CommandRun, TestRack } from '../sim/harness/start-test-rack.ts';
import { withTestRack } from '../sim/harness/with-test-rack.ts';

let number = 60;
const size = { controlPlanes: 1, workers: 0 };

/**
 * A rack with one control plane and an impostor that copies its public identifiers: MAC address, UUID and disks. Only
 * the machines in `on` are powered on at the start.
 */
const besideClone = (
  { on, isTrusted }: { on: readonly ('cp-1' | 'clone')[]; isTrusted: boolean },
  visit: (testRack: TestRack) => Promise<void>,
) =>
  withTestRack(
    ++number,
    {
      change: (scenario) => withClone(resizeScenario(scenario, size)),
      changeFile: (text) => {
        const file = resizeRackFile(text, size);
        return isTrusted ? file : file.replace(/^ *trustedBecause: .*\n/m, '');
      },
    },
    async (testRack) => {
      for (const name of ['cp-1', 'clone'] as const)
        if (!on.includes(name)) await testRack.rack.machine(name).powerOff();
      await visit(testRack);
    },
  );

function withClone(scenario: RackScenario): RackScenario {
  const real = scenario.machines.find(({ name }) => name === 'cp-1')!;
  const clone = { ...real, name: 'clone', leasedAddress: real.leasedAddress.replace(/\d+$/, '66') };
  return { ...scenario, machines: [...scenario.machines, clone] };
}

const configsOf = ({ rack }: TestRack, name: string) => rack.statistics().machines.get(name)?.appliedConfigs;
const yes = ['--yes', '--confirm', 'demo', '--wait', '3'];
const shownIn = ({ events }: CommandRun) =>
  events.flatMap((event) => (event.type === 'plan.proposed' ? event.plan.machines : []))[0];

describe('an impostor that copies the identifiers of a control plane', () => {
  it.concurrent('gets no secrets while both answer, even on a trusted network or in a later run, and both are reported', () =>
    besideClone({ on: ['cp-1', 'clone'], isTrusted: true }, async (testRack) => {
      // The first one to boot is alone for a moment, so the plan is not approved until both answer.
      await testRack.run(['serve', 'rack.yaml'], {
        onEvent: (event, interrupt) => {
          // The rack's unknown machine is also held, much earlier.
          if (event.type === 'machine.held' && event.reason.includes('.1.66')) interrupt();
        },
      });
      await testRack.clock.sleep(minutes(6));
      const run = await testRack.up(yes);
      expectExit(run, 6);
      expect(faultsOf(run)[0]?.title).toMatch(/cp-1.*\.1\.11 .*\S{44}.*\.1\.66 /s);
      expect([configsOf(testRack, 'cp-1'), configsOf(testRack, 'clone')]).toEqual([0, 0]);
    }));

  it.concurrent('gets no secrets before the real machine is up', () =>
    besideClone({ on: ['clone'], isTrusted: false }, async (testRack) => {
      const run = await testRack.up(yes);
      expectExit(run, 3, 'installer/not-compared');
      expect(shownIn(run)?.known?.kind).toBe('claimed');
      const other = `cp-1=${'A'.repeat(43)}=`;
      expectExit(await testRack.up([...yes, '--fingerprint', other]), 3, 'installer/checks-failed');
      expect(configsOf(testRack, 'clone')).toBe(0);
    }));

  it.concurrent('gets no secrets by replacing an approved machine before the run is resumed', () =>
    besideClone({ on: ['cp-1'], isTrusted: false }, async (testRack) => {
      const planned = await testRack.run(['plan', 'install', 'rack.yaml', '--out', 'plan', '--output', 'json']);
      const compared = ['--fingerprint', `cp-1=${shownIn(planned)?.fingerprint}`];
      const first = await testRack.up([...yes, ...compared], {
        onEvent: ({ type }, _, kill) => {
          if (type === 'plan.approved') kill();
        },
      });
      expectExit(first, 'SIGKILL');
      expect(shownIn(first)?.known?.kind).toBe('compared');
      await testRack.rack.machine('cp-1').powerOff();
      testRack.rack.machine('clone').powerOn();

      expectExit(await testRack.up(yes), 3, 'installer/not-compared');
      expectExit(await testRack.up([...yes, ...compared]), 3, 'installer/checks-failed');
      expectExit(await testRack.run(['apply', 'plan', ...yes]), 3, 'installer/facts-changed');
      expect(configsOf(testRack, 'clone')).toBe(0);
    }));
});
