import { expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 2 };
const upgrade = ['upgrade', 'rack.yaml', '--yes', '--only', 'os', '--machine', 'node-1', '--machine', 'node-2'];
const isPaused = (event: StampedEvent) => event.type === 'step.waiting' && event.reason.includes('rackwright resume');

it('other operators can pause, abort, plan and finish an upgrade and lock a machine, and a pause survives a kill', () =>
  withTestRack(
    219,
    {
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size).replace('v1.13.9', 'v1.13.8'),
    },
    async (testRack) => {
      await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
      const runCommand = async (...argv: string[]) =>
        expect((await testRack.run([...argv, 'rack.yaml'], { isPlain: true })).exitCode).toBe(0);

      const notifications: Promise<void>[] = [];
      const first = await testRack.run(upgrade, {
        onEvent(event, _, kill) {
          if (event.type === 'step.started' && event.step === 'upgrade/node-1') notifications.push(runCommand('pause'));
          if (isPaused(event)) kill();
        },
      });
      // The machine in progress was finished, and the other one was not started.
      expect(first.events.flatMap((one) => (one.type === 'step.done' ? [one.step] : [])).at(-1)).toBe(
        'uncordon/node-1',
      );
      const second = await testRack.run(upgrade, {
        onEvent(event) {
          // Only once: a second signal would force an immediate stop.
          if (isPaused(event) && notifications.length === 1) notifications.push(runCommand('abort'));
        },
      });
      expectExit(second, 130);
      expect(second.events.at(-1)).toMatchObject({ next: expect.stringContaining('rackwright upgrade') as string });
      await Promise.all(notifications);
      await runCommand('resume');

      await runCommand('lock', 'node-2', '--reason', 'memory is changed');
      expectExit(await testRack.run(upgrade), 3, 'rack/machine-locked');
      await runCommand('unlock', 'node-2');

      // One operator plans it, and another applies the plan without further options.
      const plan = ['plan', 'upgrade', 'rack.yaml', '--only', 'os', '--machine', 'node-2', '--out', 'node-2.yaml'];
      expectExit(await testRack.run(plan), 2);
      const apply = ['apply', 'node-2.yaml', '--yes'];
      await testRack.changeFile((text) => text.replace('v1.13.9', 'v1.13.10'));
      expectExit(await testRack.run(apply), 3, 'agent/not-as-planned');
      await testRack.changeFile((text) => text.replace('v1.13.10', 'v1.13.9'));
      expectExit(await testRack.run(apply), 0);
      expectExit(await testRack.run(upgrade), 0);
    },
  ));
