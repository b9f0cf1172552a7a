import { describe, expect, it } from 'vitest';
import type { MachineDifferences } from '../../../agent/index.ts';
import { disksWritten } from '../../../core/plan/plan-view.ts';
import { type RackSize, resizeRackFile, resizeScenario } from '../../../simulator/resize-rack.ts';
import { expectExit, faultsOf } from '../harness/expect-exit.ts';
import { startInstalledTestRack } from '../harness/start-installed-test-rack.ts';
import type { CommandRun, TestRack } from '../harness/start-test-rack.ts';
import { withTestRack } from '../harness/with-test-rack.ts';

const speed = 20;
let number = 140;

/** A rack with all machines present. The rack file and the cluster have only as many as `begin` specifies. */
async function at(
  all: RackSize,
  begin: RackSize,
  visit: (testRack: TestRack, grow: () => Promise<void>) => Promise<void>,
) {
  let whole = '';
  const testRack = await startInstalledTestRack({
    number: ++number,
    speed,
    change: (scenario) => resizeScenario(scenario, all),
    changeFile: (text) => {
      whole = resizeRackFile(text, all);
      return resizeRackFile(text, begin);
    },
  });
  try {
    testRack.rack.powerOn();
    await visit(testRack, () => testRack.changeFile(() => whole));
  } finally {
    await testRack.close();
  }
}

const yes = (...names: string[]) => ['--yes', ...names.flatMap((name) => ['--confirm', name])];
const wipes = (testRack: TestRack) =>
  Object.fromEntries(
    [...testRack.rack.statistics().machines].map(([name, one]) => [
      name,
      [...one.wipes.values()].reduce((sum, count) => sum + count, 0),
    ]),
  );
const members = (testRack: TestRack) =>
  testRack.rack
    .statistics()
    .etcdMembers.map(({ hostname, isLearner }) => `${hostname}${isLearner ? '?' : ''}`)
    .toSorted();

const succeeded = (run: CommandRun) => {
  expectExit(run, 0);
  expect(faultsOf(run)).toEqual([]);
};

describe('rackwright node add', () => {
  it.concurrent('refuses when there is no cluster', () =>
    withTestRack(
      109,
      { changeFile: (text) => resizeRackFile(text, { controlPlanes: 1, workers: 1 }) },
      async (testRack) => {
        expectExit(await testRack.run(['node', 'add', 'rack.yaml', '--yes']), 4, 'installer/no-cluster');
      },
    ));

  it.concurrent('adds control planes one at a time, and workers in parallel', () =>
    at({ controlPlanes: 3, workers: 2 }, { controlPlanes: 1, workers: 1 }, async (testRack, grow) => {
      expect(members(testRack)).toEqual(['cp-1']);
      await grow();
      const added = await testRack.run(['node', 'add', 'rack.yaml', ...yes('demo')]);
      expectExit(added, 0);
      expect(members(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
      expect(testRack.rack.statistics().bootstraps).toBe(1);
      expect(wipes(testRack)).toMatchObject({ 'cp-1': 1, 'cp-2': 1, 'cp-3': 1, 'node-1': 1, 'node-2': 1, stranger: 0 });
      const told = added.events.flatMap((event) =>
        event.type === 'step.started' || event.type === 'step.done' ? [`${event.type} ${event.step}`] : [],
      );
      expect(told.indexOf('step.started install/cp-3')).toBeGreaterThan(told.indexOf('step.done join-etcd/cp-2'));
      succeeded(await testRack.run(['node', 'add', 'rack.yaml', '--yes']));
      succeeded(await testRack.run(['node', 'add', 'rack.yaml', '--dry-run']));
    }));

  it.concurrent('adds a machine from a rack file with pending changes, and leaves the other machines alone', () =>
    at({ controlPlanes: 1, workers: 2 }, { controlPlanes: 1, workers: 1 }, async (testRack, grow) => {
      const configs = () => testRack.rack.statistics().machines.get('node-1')?.appliedConfigs;
      const before = configs();
      await grow();
      const pending = 'patches: { all: [{ inline: { machine: { sysctls: { vm.swappiness: "1" } } } }] }';
      await testRack.changeFile((text) => `${text.replace('v1.34.1', 'v1.35.0')}${pending}\n`);
      expectExit(await testRack.run(['node', 'add', 'rack.yaml', ...yes('demo')]), 0);
      expect([wipes(testRack)['node-2'], wipes(testRack)['node-1'], configs()]).toEqual([1, 1, before]);
      // The new machine gets the pending changes, except a kubelet that would be newer than the API server.
      const { out } = await testRack.run(['diff', 'rack.yaml', '-o', 'json'], { isPlain: true });
      const { items } = JSON.parse(out) as { items: MachineDifferences[] };
      const whatOf = (machine: string) =>
        items.find(({ name }) => name === machine)?.differences.map(({ what }) => what);
      expect(whatOf('node-2')).toEqual(['kubelet']);
      expect(whatOf('node-1')).toEqual(['kubelet', 'machine.sysctls.vm.swappiness']);
      // `up` would not apply those changes to the other machines, and reports that.
      expectExit(await testRack.up(), 3, 'installer/settings-changed');
      await testRack.changeFile((text) => text.replace(/podSubnet: .*|cni: none/, 'cni: flannel'));
      expectExit(await testRack.run(['node', 'add', 'rack.yaml', '--yes']), 3, 'installer/settings-changed');
    }));

  it.concurrent('refuses before prompting while an etcd member is down', () =>
    at({ controlPlanes: 3, workers: 1 }, { controlPlanes: 3, workers: 0 }, async (testRack, grow) => {
      await testRack.rack.machine('cp-3').powerOff();
      await grow();
      const run = await testRack.run(['node', 'add', 'rack.yaml', ...yes('demo')]);
      expectExit(run, 3, 'installer/etcd-unhealthy');
      expect(run.events).not.toContainEqual(expect.objectContaining({ type: 'plan.approved' }));
      expect(wipes(testRack)['node-1']).toBe(0);
    }));

  it.concurrent('resumes after a SIGKILL at any point, and writes no disk twice', () =>
    at({ controlPlanes: 3, workers: 1 }, { controlPlanes: 1, workers: 0 }, async (testRack, grow) => {
      await grow();
      for (const killAfter of [2, 3, 4, 6, 5]) {
        const run = await testRack.run(['node', 'add', 'rack.yaml', ...yes('demo')], { killAfter });
        if (run.signal !== 'SIGKILL') expectExit(run, 0);
      }
      succeeded(await testRack.run(['node', 'add', 'rack.yaml', ...yes('demo')]));
      expect(members(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
      expect(testRack.rack.statistics().bootstraps).toBe(1);
      expect(wipes(testRack)).toMatchObject({ 'cp-1': 1, 'cp-2': 1, 'cp-3': 1, 'node-1': 1 });
    }));
});

describe('rackwright reset', () => {
  it.concurrent('removes a control plane and a worker, which can then be added as new machines', () =>
    at({ controlPlanes: 3, workers: 1 }, { controlPlanes: 3, workers: 1 }, async (testRack) => {
      const unasked = await testRack.run(['reset', 'rack.yaml', 'cp-2', '--yes']);
      expectExit(unasked, 3, 'installer/not-approved');
      expectExit(await testRack.run(['reset', 'rack.yaml', 'cp-9', ...yes('cp-9')]), 4);

      // Only an install needs the Flux manifest.
      await testRack.changeFile((text) => text.replace(/manifest: .*/, 'manifest: gone.yaml'));
      succeeded(await testRack.run(['reset', 'rack.yaml', 'cp-2', ...yes('cp-2')]));
      expect(members(testRack)).toEqual(['cp-1', 'cp-3']);
      const [system, data] = testRack.rack.machine('node-1').disks.toSorted((one, other) => other.wipes - one.wipes);
      system!.signatures = system!.signatures.filter(({ partitionLabel }) => partitionLabel !== 'EPHEMERAL');
      data!.signatures = [
        { partition: 0, name: 'gpt' },
        { partition: 1, name: 'xfs', partitionLabel: 'EPHEMERAL' },
        { partition: 2, name: 'xfs', partitionLabel: 'u-data' },
      ];
      testRack.rack.machine('node-1').rescanDisks();
      const worker = await testRack.run(['reset', 'rack.yaml', 'node-1', ...yes('node-1')]);
      expectExit(worker, 0);
      const shown = worker.events.flatMap((event) =>
        event.type === 'plan.proposed' ? event.plan.machines.flatMap(disksWritten) : [],
      );
      expect(shown.map(({ path }) => path)).toEqual([system!.hardware.path, data!.hardware.path]);
      expect([shown[1]?.signatures.join(), data!.signatures]).toEqual([expect.stringContaining('u-data'), []]);
      const before = testRack.rack.statistics().machines;
      expect(before.get('cp-2')?.maintenanceBoots).toBe(2);
      expect(before.get('node-1')?.maintenanceBoots).toBe(2);
      expect(before.get('cp-1')?.maintenanceBoots).toBe(1);

      succeeded(await testRack.run(['node', 'add', 'rack.yaml', ...yes('demo')]));
      expect(members(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
      expect(wipes(testRack)).toMatchObject({ 'cp-1': 1, 'cp-2': 2, 'cp-3': 1, 'node-1': 2 });
      expect(testRack.rack.statistics().bootstraps).toBe(1);
    }));

  it.concurrent('resumes after a SIGKILL at any point', () =>
    at({ controlPlanes: 3, workers: 0 }, { controlPlanes: 3, workers: 0 }, async (testRack) => {
      for (let killAfter = 2; killAfter < 9; killAfter++) {
        const run = await testRack.run(['reset', 'rack.yaml', 'cp-3', ...yes('cp-3')], { killAfter });
        if (run.signal !== 'SIGKILL') expectExit(run, 0);
      }
      expect(members(testRack)).toEqual(['cp-1', 'cp-2']);
      expect(testRack.rack.statistics().machines.get('cp-3')?.maintenanceBoots).toBe(2);
      expect(wipes(testRack)).toMatchObject({ 'cp-1': 1, 'cp-2': 1, 'cp-3': 1 });
    }));

  it.concurrent('refuses to remove the last etcd member', () =>
    at({ controlPlanes: 1, workers: 0 }, { controlPlanes: 1, workers: 0 }, async (testRack) => {
      const run = await testRack.run(['reset', 'rack.yaml', 'cp-1', ...yes('cp-1')]);
      expectExit(run, 3, 'installer/quorum-in-danger');
      expect(run.events).not.toContainEqual(expect.objectContaining({ type: 'plan.approved' }));
      expect(members(testRack)).toEqual(['cp-1']);
    }));
});
