import { describe, expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../simulator/resize-rack.ts';
import { talosConfiguredByOthers } from '../../talos/wire/talos-faults.ts';
import { mentions } from '../fakes/mentions.ts';
import { expectExit, faultsOf } from '../sim/harness/expect-exit.ts';
import { secondComputer, secondComputerWithKeys } from '../sim/harness/second-computer.ts';
import type { CommandRun, TestRack } from '../sim/harness/start-test-rack.ts';
import { type TestRackOptions, wipesOf, withTestRack } from '../sim/harness/with-test-rack.ts';

let number = 206;
const atRack = (size: { controlPlanes: number; workers: number }, visit: (testRack: TestRack) => Promise<void>) => {
  const options: TestRackOptions = {
    change: (scenario) => resizeScenario(scenario, size),
    changeFile: (text) => resizeRackFile(text, size),
  };
  return withTestRack(++number, options, visit);
};
const yes = ['--yes', '--confirm', 'demo'];

describe('two concurrent operators', () => {
  it.concurrent('install no machine twice: the second is told who holds the lock, or that the machines are taken', () =>
    atRack({ controlPlanes: 1, workers: 1 }, async (testRack) => {
      const second = await secondComputer(testRack);
      const others: Promise<CommandRun>[] = [];
      const first = await testRack.up(yes, {
        onEvent: (event) => {
          if (event.type !== 'step.started' || event.step !== 'install/cp-1') return;
          others.push(
            testRack.up(yes),
            testRack.run(['reset', 'node-1', 'rack.yaml', '--yes', '--confirm', 'node-1']),
            testRack.run(['up', ...second, ...yes, '--wait', '5']),
          );
        },
      });
      expectExit(first, 0);
      const [up, reset, elsewhere] = await Promise.all(others);
      for (const run of [up, reset]) expectExit(run!, 5, 'platform/held-by-another');
      expectExit(elsewhere!, 6, 'core/step-timeout');
      const [, afterAddress = ''] = talosConfiguredByOthers({ at: 'ADDRESS' }).message.split('ADDRESS');
      expect(faultsOf(elsewhere!)[0]?.title).toMatch(mentions('cp-1', afterAddress));
      expect(testRack.rack.statistics()).toMatchObject({ bootstraps: 1, refusedBootstraps: 0 });
      expect(['cp-1', 'node-1'].map((name) => wipesOf(testRack, name))).toEqual([1, 1]);
    }));

  it.concurrent('of one cluster never take two machines down at once, even from different computers', () =>
    atRack({ controlPlanes: 1, workers: 2 }, async (testRack) => {
      await testRack.changeFile((text) => text.replace('v1.13.9', 'v1.13.8'));
      expectExit(await testRack.up(yes), 0);
      await testRack.changeFile((text) => text.replace('v1.13.8', 'v1.13.9'));
      const killed = await testRack.run(['upgrade', 'rack.yaml', '--yes', '--machine', 'node-1'], {
        onEvent: (event, _, kill) => {
          if (event.type === 'step.done' && event.step === 'claim-cluster') kill();
        },
      });
      expectExit(killed, 'SIGKILL');
      const second = await secondComputerWithKeys(testRack);
      const runs = await Promise.all([
        testRack.run(['upgrade', 'rack.yaml', '--yes', '--machine', 'node-1']),
        testRack.run(['upgrade', ...second, '--yes', '--machine', 'node-2']),
      ]);
      expect(runs.map(({ exitCode }) => exitCode).toSorted()).toEqual([0, 5]);
      // The lock of the killed run is free immediately, and exactly one of the two acquires it.
      const words = runs.flatMap(({ events }) =>
        events.flatMap((one) => (one.type === 'plan.doubted' ? [one.reason] : [])),
      );
      expect(words.filter((word) => /exited without releasing the cluster lock/.test(word))).toHaveLength(1);
    }));
});
