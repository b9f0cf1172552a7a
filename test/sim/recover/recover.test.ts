import { describe, expect, it } from 'vitest';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { expectExit, faultsOf } from '../harness/expect-exit.ts';
import { followRunbook } from '../harness/follow-runbook.ts';
import { statusKinds } from '../harness/read-status.ts';
import type { CommandRun } from '../harness/start-test-rack.ts';
import { etcdMemberNames, withInstalledCluster } from '../harness/with-installed-cluster.ts';
import { wipesOf } from '../harness/with-test-rack.ts';

const atCluster = (number: number, visit: Parameters<typeof withInstalledCluster>[2]) =>
  withInstalledCluster(number, { controlPlanes: 3, workers: 0 }, visit);

const yes = ['--yes', '--confirm', 'cp-2'];
const found = ({ events }: CommandRun) =>
  events.flatMap((event) => (event.type === 'trouble.found' ? [`${event.kind} ${event.machine}`] : []));

describe('rackwright recover', () => {
  it.concurrent('removes a dead control plane while etcd has quorum, and installs a replacement', () =>
    atCluster(230, async (testRack, assignSpare) => {
      const well = await testRack.run(['recover', '--override', 'others-well=is one of its gates']);
      expectExit(well, 0);
      expect(found(well)).toEqual([]);

      const controlPlanes = ['cp-1', 'cp-2', 'cp-3'].map((name) => testRack.rack.machine(name));
      for (const one of controlPlanes) one.delayResponses((method) => seconds(method === 'EtcdStatus' ? 30 : 0));
      const slow = await testRack.run(['recover', ...yes]);
      expectExit(slow, 6, 'agent/state-unknown');
      expect(found(slow)).toEqual([]);
      for (const one of controlPlanes) one.delayResponses(undefined);

      await testRack.rack.machine('cp-2').powerOff();
      const shown = await testRack.run(['recover', '--dry-run']);
      expectExit(shown, 2);
      expect(found(shown)).toEqual(['control-plane-dead cp-2']);
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);

      const out = await testRack.run(['recover', ...yes]);
      expectExit(out, 0);
      expect(out.events).toContainEqual(
        expect.objectContaining({ type: 'file.written', what: expect.stringContaining('etcd') as string }),
      );
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-3']);

      const missing = await testRack.run(['recover', ...yes]);
      expectExit(missing, 3, 'agent/no-successor');
      expect(found(missing)).toEqual(['control-plane-missing cp-2']);

      testRack.rack.machine('cp-2').powerOn();
      await testRack.clock.sleep(minutes(4));
      expect(await statusKinds(testRack)).toContain('removed-returned');
      const reader = { types: ['cp-2'] };
      expect(await followRunbook(testRack, 'removed-machine-returned', reader)).toContain('removed-returned');
      await testRack.clock.sleep(minutes(1));
      expect(testRack.rack.machine('cp-2').isOn).toBe(false);

      await assignSpare('cp-2');
      const replaced = await testRack.run(['node', 'replace', 'cp-2', ...yes]);
      expectExit(replaced, 0);
      expect(faultsOf(replaced)).toEqual([]);
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
      expect([wipesOf(testRack, 'cp-2'), wipesOf(testRack, 'cp-4')]).toEqual([1, 1]);
    }));

  it.concurrent('replaces it in one run if the replacement is in the rack file, and resumes after any kill', () =>
    atCluster(231, async (testRack, assignSpare) => {
      await testRack.rack.machine('cp-2').powerOff();
      await assignSpare('cp-2');
      for (const killAfter of [5, 6]) {
        const run = await testRack.run(['node', 'replace', 'cp-2', ...yes], { killAfter });
        if (run.signal !== 'SIGKILL') expectExit(run, 0);
      }
      const last = await testRack.run(['node', 'replace', 'cp-2', ...yes]);
      expectExit(last, 0);
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
      expect([wipesOf(testRack, 'cp-2'), wipesOf(testRack, 'cp-4')]).toEqual([1, 1]);
      expect(testRack.rack.statistics().bootstraps).toBe(1);
      // The dead machine returns with its old disk, and is not treated as a member.
      testRack.rack.machine('cp-2').powerOn();
      expectExit(await testRack.run(['node', 'replace', 'cp-2', ...yes]), 0);
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-2', 'cp-3']);
    }));
});

describe('rackwright node remove', () => {
  it.concurrent('removes a control plane from everything that refers to it', () =>
    atCluster(234, async (testRack) => {
      const before = await testRack.file('demo.talosconfig');
      expect(before.text).toContain('127.234.0.13');
      expectExit(await testRack.run(['node', 'remove', 'cp-3', '--yes', '--confirm', 'cp-3']), 0);
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-2']);
      expect(testRack.rack.statistics().machines.get('cp-3')?.maintenanceBoots).toBe(2);
      const after = await testRack.file('demo.talosconfig');
      expect(after.text).toContain('127.234.0.12');
      expect(after.text).not.toContain('127.234.0.13');
      // It waits with an empty disk, and is still in the rack file.
      expectExit(await testRack.run(['node', 'replace', 'cp-2', ...yes]), 0);
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-2']);
    }));
});
