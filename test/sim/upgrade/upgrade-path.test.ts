import { expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { minutes } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 1, workers: 2, talosVersion: 'v1.11.6', kubernetesVersion: 'v1.34.1' };
const names = ['cp-1', 'node-1', 'node-2'];

const wants = (testRack: TestRack, version: string) =>
  testRack.changeFile((text) => text.replace(/v1\.1[1-5]\.\d+/, version));

/** Every version that was installed on each machine since the initial install. */
const upgrades = (testRack: TestRack) => names.map((name) => testRack.rack.statistics().machines.get(name)?.upgrades);

const stepsOf = ({ events }: CommandRun, type: 'step.started' | 'step.done', kind: string) =>
  events.flatMap((event) => (event.type === type && event.step.startsWith(`${kind}/`) ? [event.machine] : []));

/** A two-hour maintenance window that starts at this offset in hours from now. */
function windowFrom(hours: number): string {
  const at = (from: number) => new Date(Date.now() + from * 3_600_000).toTimeString().slice(0, 5);
  return `${at(hours)}-${at(hours + 2)}`;
}

it('upgrades the oldest Talos to the newest through intermediate minors, with a canary, a maintenance window and soak time', () =>
  withTestRack(
    245,
    {
      speed: 60,
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => resizeRackFile(text, size),
    },
    async (testRack) => {
      const upgrade = ['upgrade', 'rack.yaml', '--yes', '--outage', 'nobody works on Sundays'];

      await wants(testRack, 'v1.13.9');
      expectExit(await testRack.run(upgrade), 3, 'agent/upgrade-path');
      expect(upgrades(testRack)).toEqual(names.map(() => []));
      const walk = await testRack.run([...upgrade, '--canary', 'node-2', '--through', 'v1.12.11']);
      expectExit(walk, 0);
      expect(stepsOf(walk, 'step.started', 'upgrade')).toEqual([
        'node-2',
        'cp-1',
        'node-1',
        'node-2',
        'cp-1',
        'node-1',
      ]);
      expect(upgrades(testRack)).toEqual(names.map(() => ['v1.12.11', 'v1.13.9']));

      await wants(testRack, 'v1.14.8');
      const early = await testRack.run([...upgrade, '--window', windowFrom(3)], {
        onEvent(event, interrupt) {
          if (event.type === 'step.waiting' && event.step.startsWith('window/')) interrupt();
        },
      });
      expectExit(early, 130);
      expect(stepsOf(early, 'step.started', 'cordon')).toEqual([]);
      const heard: { readonly event: StampedEvent; readonly at: number }[] = [];
      const slow = await testRack.run([...upgrade, '--window', windowFrom(-1), '--soak', '2'], {
        onEvent: (event) => heard.push({ event, at: testRack.clock.monotonic() }),
      });
      expectExit(slow, 0);
      const when = (type: StampedEvent['type'], step: string) =>
        heard.find(({ event }) => event.type === type && 'step' in event && event.step === step)?.at ?? Number.NaN;
      // Events arrive with a short delay.
      expect(when('step.started', 'cordon/node-1') - when('step.done', 'uncordon/cp-1')).toBeGreaterThan(minutes(1.9));

      const back = ['rollback', 'cp-1', 'rack.yaml', '--yes', '--outage', 'nobody works on Sundays'];
      expectExit(await testRack.run(back), 3, 'agent/rollback-etcd-unreadable');

      await wants(testRack, 'v1.15.0');
      expectExit(await testRack.run(upgrade), 0);
      expect(upgrades(testRack)).toEqual(names.map(() => ['v1.12.11', 'v1.13.9', 'v1.14.8', 'v1.15.0']));
      expect((await testRack.run(['diff', 'rack.yaml'], { isPlain: true })).exitCode).toBe(0);
    },
  ));
