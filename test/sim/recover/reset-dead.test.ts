import { describe, expect, it } from 'vitest';
import { resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { mentioning } from '../../fakes/mentions.ts';
import { startInstalledTestRack } from '../harness/start-installed-test-rack.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';

const size = { controlPlanes: 3, workers: 1 };

async function at(number: number, visit: (testRack: TestRack) => Promise<void>): Promise<void> {
  const testRack = await startInstalledTestRack({
    number,
    speed: 60,
    change: (scenario) => resizeScenario(scenario, size),
    changeFile: (text) => resizeRackFile(text, size),
  });
  try {
    await visit(testRack);
  } finally {
    await testRack.close();
  }
}

const faultsOf = ({ events }: CommandRun) =>
  events.flatMap((event) =>
    (event.type === 'step.failed' || event.type === 'run.finished') && event.fault !== undefined
      ? [`${event.fault.code}: ${event.fault.title}`]
      : [],
  );
const members = (testRack: TestRack) =>
  testRack.rack
    .statistics()
    .etcdMembers.map(({ hostname }) => hostname)
    .toSorted();
const wipesOf = (testRack: TestRack, name: string) =>
  [...(testRack.rack.statistics().machines.get(name)?.wipes.values() ?? [])].reduce((sum, count) => sum + count, 0);
const dead = (testRack: TestRack, killAfter: number | undefined, ...flags: string[]) =>
  testRack.run(['reset', 'rack.yaml', 'cp-2', '--dead', ...flags], killAfter === undefined ? {} : { killAfter });

describe('rackwright reset --dead', () => {
  it.concurrent('removes an unreachable control plane from etcd and Kubernetes, resumes after any kill, and holds it afterwards', () =>
    at(171, async (testRack) => {
      const alive = await dead(testRack, undefined, '--yes', '--confirm', 'cp-2');
      expect([alive.exitCode, faultsOf(alive)[0]]).toEqual([3, mentioning('installer/not-silent', 'cp-2', 'Talos')]);
      const cp = testRack.rack.machine('cp-2');
      await cp.powerOff();
      await testRack.changeFile((text) => text.replace(/manifest: .*/, 'manifest: gone.yaml'));
      // Right before the removal is recorded, after the backup.
      const killed = await dead(testRack, 7, '--yes', '--confirm', 'cp-2');
      expect(killed.signal).toBe('SIGKILL');
      const last = await dead(testRack, undefined, '--yes', '--confirm', 'cp-2');
      expect([last.exitCode, faultsOf(last)]).toEqual([0, []]);
      expect(members(testRack)).toEqual(['cp-1', 'cp-3']);
      expect(wipesOf(testRack, 'cp-2')).toBe(1);

      // It returns with its disk intact, and is not treated as a machine of the cluster.
      cp.powerOn();
      const back = await testRack.run(['node', 'add', 'rack.yaml', '--yes', '--confirm', 'cp-2']);
      expect([back.exitCode, faultsOf(back)[0]]).toEqual([3, expect.stringMatching(/^installer\/machine-returned/)]);
      expect(members(testRack)).toEqual(['cp-1', 'cp-3']);
      expect(wipesOf(testRack, 'cp-2')).toBe(1);
    }));

  it.concurrent('refuses while a second control plane is down, and changes nothing', () =>
    at(172, async (testRack) => {
      for (const name of ['cp-2', 'cp-3']) await testRack.rack.machine(name).powerOff();
      const run = await dead(testRack, undefined, '--yes', '--confirm', 'cp-2');
      expect([run.exitCode, faultsOf(run)[0]]).toEqual([3, mentioning('etcd', 'cp-1')]);
      const record = (await testRack.journal()).map(({ record: { type } }) => type);
      expect(record).not.toContain('machine.removed');
      expect(
        testRack.rack
          .statistics()
          .etcdMembers.map(({ hostname }) => hostname)
          .toSorted(),
      ).toEqual(['cp-1', 'cp-2', 'cp-3']);
    }));
});
