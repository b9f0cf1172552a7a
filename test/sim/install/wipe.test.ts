import { expect, it } from 'vitest';
import { powerCycleRequired } from '../../../rack/machines/machine-faults.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { wipesOf, withFault, withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 0 };

it('wipe clears a half-finished install, and the next up succeeds', () =>
  withTestRack(
    165,
    {
      change: (scenario) => withFault('cp-1', { kind: 'installer-fails', times: 1 })(resizeScenario(scenario, size)),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      const failed = await testRack.up();
      expectExit(failed, 1, 'installer/install-failed');
      expect(failed.events.find((event) => event.type === 'step.failed')).toMatchObject({
        fault: { remedy: expect.stringContaining('rackwright wipe cp-1 RACKFILE') as string },
      });

      const reasons: string[] = [];
      // No name has to be confirmed: the disk holds only our own partial install.
      const wiped = await testRack.run(['wipe', 'cp-1', 'rack.yaml', '--yes'], {
        onEvent: (event) => {
          if (event.type !== 'step.waiting' || event.step !== 'wipe/cp-1') return;
          reasons.push(event.reason);
          if (!event.reason.includes(powerCycleRequired('cp-1'))) return;
          const machine = testRack.rack.machine('cp-1');
          void machine.powerOff().then(() => machine.powerOn());
        },
      });
      expectExit(wiped, 0);
      expect(reasons).toContainEqual(expect.stringContaining(powerCycleRequired('cp-1')));

      expectExit(await testRack.up(['--yes']), 0);
      expect(wipesOf(testRack, 'cp-1')).toBe(2);
    },
  ));
