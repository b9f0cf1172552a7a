import { expect, it } from 'vitest';
import type { StampedEvent } from '../../../core/event.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const size = { controlPlanes: 3, workers: 0 };

it("the agent takes backups, yields to an operator's command, resumes, and reports a dead machine", () =>
  withTestRack(
    228,
    {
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
      const agent = testRack.run(['agent'], {
        onEvent(event, leave) {
          interrupt = leave;
          awaited.get(nameOf(event))?.();
        },
      });
      await backedUp;

      const back = seen('run.started');
      expectExit(await testRack.run(['netboot', 'once', 'cp-1'], { isPlain: true }), 0);
      await back;
      const dead = seen('status.changed etcd-member-away');
      await testRack.rack.machine('cp-2').powerOff();
      await dead;
      interrupt();
      expectExit(await agent, 0);
      const { exitCode, out } = await testRack.run(['backup', 'list', '-o', 'name'], { isPlain: true });
      expect([exitCode, out.trim().split('\n')]).toEqual([0, [expect.stringMatching(/^backup\/demo-etcd-/)]]);
    },
  ));
