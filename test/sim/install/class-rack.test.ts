import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { minutes } from '../../../core/values/millis.ts';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit } from '../harness/expect-exit.ts';
import { keepOnlyKeys } from '../harness/keep-only-keys.ts';
import { type CommandRun, startTestRack } from '../harness/start-test-rack.ts';

const speed = 20;
const number = 139;
const size = { controlPlanes: 1, workers: 3 };

/** The workers are selected by hardware instead of by name: two of the machines that have several disks. */
function chooseWorkers(text: string): string {
  const file = parse(resizeRackFile(text, size)) as { machines: { role: string }[] };
  return stringify({
    ...file,
    classes: {
      storage: {
        role: 'worker',
        selector: 'machine.disks.size() > 1',
        count: 2,
        settleMinutes: 1,
        addresses: `127.${number}.0.50-127.${number}.0.59`,
        disk: { transport: 'nvme', maxSizeGB: 500 },
      },
    },
    machines: file.machines.filter(({ role }) => role === 'controlplane'),
  });
}

const startedInstalls = ({ events }: CommandRun) =>
  events.flatMap((event) =>
    event.type === 'step.started' && event.step.startsWith('install/') ? [event.machine ?? ''] : [],
  );

describe('rackwright up with machines selected by a class', () => {
  it('installs the same machines after a SIGKILL, even if another one matches by then, and finds them without the journal', async () => {
    const testRack = await startTestRack({
      number,
      speed,
      change: (scenario) => resizeScenario(scenario, size),
      changeFile: chooseWorkers,
    });
    try {
      const late = testRack.rack.machine('node-3');
      await late.powerOff();
      const killed = await testRack.up(undefined, {
        onEvent: (event, _, kill) => {
          if (event.type !== 'step.started' || event.step !== 'install/storage-1') return;
          // A third matching machine boots after the two were selected.
          late.powerOn();
          kill();
        },
      });
      expectExit(killed, 'SIGKILL');
      const proposed = killed.events.find((event) => event.type === 'plan.proposed')?.plan.machines;
      expect(proposed?.map(({ name, writes }) => [name, writes?.serial])).toEqual([
        ['cp-1', 'S64HNE0T500111'],
        ['storage-1', 'S64HNE0T500121'],
        ['storage-2', 'S64HNE0T500122'],
      ]);

      const resumed = await testRack.up();
      expectExit(resumed, 0);
      expect(startedInstalls(resumed)).not.toContain('storage-3');
      const { machines, bootstraps } = testRack.rack.statistics();
      const wipes = [...machines].map(([name, one]) => [
        name,
        [...one.wipes.values()].reduce((sum, count) => sum + count),
      ]);
      expect(Object.fromEntries(wipes)).toEqual({ 'cp-1': 1, 'node-1': 1, 'node-2': 1, 'node-3': 0, stranger: 0 });
      expect(bootstraps).toBe(1);

      // On a new computer, the selection is read from the cluster, also for a dead machine.
      await keepOnlyKeys(testRack);
      await testRack.rack.machine('node-2').powerOff();
      await testRack.clock.sleep(minutes(1));
      const status = await testRack.run(['status'], { isPlain: true });
      expectExit(status, 2);
      expect(status.out).toContain('storage-2');
      const recovered = await testRack.run(['recover', '--yes', '--confirm', 'storage-2']);
      expectExit(recovered, 0);
      const machinesOf = ({ events }: CommandRun) =>
        events.flatMap((event) => (event.type === 'run.started' ? event.machines.map(({ name }) => name) : []));
      expect(machinesOf(recovered)).toEqual(['cp-1', 'storage-1', 'storage-2']);
      testRack.rack.machine('node-2').powerOn();
      await testRack.clock.sleep(minutes(4));
      expectExit(await testRack.run(['recover', '--yes']), 0);
      const again = await testRack.up();
      expectExit(again, 0);
      expect(startedInstalls(again)).toEqual([]);
    } finally {
      await testRack.close();
    }
  });
});
