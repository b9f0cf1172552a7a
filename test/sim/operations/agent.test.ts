import { rm } from 'node:fs/promises';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 0 };

it('the agent takes backups, serves metrics and backs up during an operation, resumes, and reports a dead machine', () =>
  withTestRack(
    228,
    {
      speed: 60,
      isInstalled: true,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: (text) => `${resizeRackFile(text, size)}\nbackups: { everyHours: 6, keep: { count: 3 } }\n`,
    },
    async (testRack) => {
      const awaited = new Map<string, () => void>();
      const seen = (what: string) => new Promise<void>((resolve) => awaited.set(what, resolve));
      let interrupt = () => undefined as unknown;
      const nameOf = (event: StampedEvent) =>
        event.type === 'status.changed' ? `${event.type} ${event.kind}` : event.type;
      const backedUp = seen('backup.found');
      const agent = testRack.run(['agent', '--metrics', '127.0.0.1:25228'], {
        onEvent(event, leave) {
          interrupt = leave;
          awaited.get(nameOf(event))?.();
        },
      });
      await backedUp;

      const back = seen('run.started');
      // An upgrade that waits for a window six hours from now.
      await testRack.changeFile((text) => text.replace('v1.13.9', 'v1.13.10'));
      const hour = (later: number) => `${String((testRack.clock.now().getHours() + later) % 24).padStart(2, '0')}:00`;
      const waiting = Promise.withResolvers<() => void>();
      const upgrade = testRack.run(['upgrade', '--yes', '--window', `${hour(6)}-${hour(7)}`], {
        onEvent: (event, leave) =>
          event.type === 'step.waiting' && event.step.startsWith('window/') && waiting.resolve(leave),
      });
      const stopUpgrade = await waiting.promise;
      // The wall clock is not simulated, so the next backup is made due by removing the last.
      const backedUpAgain = seen('file.written');
      await rm(join(testRack.folder, '.local/state/rackwright/demo/backups'), { recursive: true });
      await backedUpAgain;
      const metrics = (await (await fetch('http://127.0.0.1:25228/metrics')).text()).split('\n');
      expect(metrics).toEqual(
        expect.arrayContaining([
          'rackwright_operation_running 1',
          'rackwright_node_up{node="cp-2"} 1',
          'rackwright_node_ready{node="cp-2"} 1',
          'rackwright_node_info{node="cp-2",role="controlplane",talos_version="v1.13.9"} 1',
        ]),
      );
      stopUpgrade();
      expectExit(await upgrade, 130);
      await back;
      const dead = seen('status.changed etcd-member-away');
      await testRack.rack.machine('cp-2').powerOff();
      await dead;
      interrupt();
      expectExit(await agent, 0);
      const backup = expect.stringMatching(/^backup\/demo-etcd-/) as string;
      const { exitCode, out } = await testRack.run(['backup', 'list', '-o', 'name'], { isPlain: true });
      expect([exitCode, out.trim().split('\n')]).toEqual([0, [backup]]);
    },
  ));
