import { rm } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { connectKube, dig, isCordoned, isOutOfService } from '../../../cluster/index.ts';
import { minutes } from '../../../core/values/millis.ts';
import { powerCycleRequired } from '../../../rack/machines/machine-faults.ts';
import { type InjectedFailure, spareTimeServer } from '../../../simulator/node/injected-failures.ts';
import { expectExit, expectNoChanges } from '../harness/expect-exit.ts';
import { followRunbook } from '../harness/follow-runbook.ts';
import { statusKinds } from '../harness/read-status.ts';
import type { TestRack } from '../harness/start-test-rack.ts';
import { etcdMemberNames, withInstalledCluster } from '../harness/with-installed-cluster.ts';
import { wipesOf } from '../harness/with-test-rack.ts';

const three = { controlPlanes: 3, workers: 0 };
const names = ['cp-1', 'cp-2', 'cp-3'];

async function cycle(testRack: TestRack, name: string): Promise<void> {
  await testRack.rack.machine(name).powerOff();
  testRack.rack.machine(name).powerOn();
}

async function bootWith(testRack: TestRack, name: string, failure: InjectedFailure): Promise<void> {
  testRack.rack.machine(name).ail(failure);
  await cycle(testRack, name);
  await testRack.clock.sleep(minutes(4));
}

async function list(testRack: TestRack, apiVersion: string, kind: string) {
  const client = connectKube((await testRack.file('demo.kubeconfig')).text);
  return client.list(apiVersion, kind).finally(() => void client.close());
}

async function expectHealthy(testRack: TestRack, members = names): Promise<void> {
  expectNoChanges(await testRack.run(['recover']));
  expect(etcdMemberNames(testRack)).toEqual(members);
  expect((await list(testRack, 'v1', 'Node')).filter(isCordoned)).toEqual([]);
  expect(testRack.rack.statistics().departures.flatMap(({ othersDown }) => othersDown)).toEqual([]);
}

const idsAt = (testRack: TestRack) =>
  testRack.rack.statistics().etcdMembers.map(({ hostname, memberId }) => `${hostname} ${memberId}`);
const departed = (testRack: TestRack) => testRack.rack.statistics().departures.map(({ hostname }) => hostname);

describe('the recover runbooks, with commands that are killed repeatedly', () => {
  it.concurrent('etcd: a corrupt member, a member that does not start, a full database, a slow disk', () =>
    withInstalledCluster(73, three, async (testRack) => {
      const before = idsAt(testRack);
      testRack.rack.machine('cp-2').ail('etcd-corrupt');
      expectExit(await testRack.run(['recover', '--yes']), 3, 'installer/not-approved');
      expect((await followRunbook(testRack, 'etcd-member-unhealthy', { types: ['cp-2'] })).slice(0, 2)).toEqual([
        'etcd-corrupt',
        'etcd-left',
      ]);
      await bootWith(testRack, 'cp-3', 'etcd-damaged');
      expect((await followRunbook(testRack, 'etcd-member-unhealthy', { types: ['cp-3'] })).slice(0, 2)).toEqual([
        'etcd-member-stuck',
        'etcd-left',
      ]);
      expect(idsAt(testRack).filter((id) => before.includes(id))).toEqual([expect.stringMatching(/^cp-1/)]);
      expect(departed(testRack)).toEqual(['cp-2', 'cp-3']);

      testRack.rack.fillEtcd();
      expect(await followRunbook(testRack, 'etcd-full-or-slow')).toEqual(['etcd-full']);
      await expectHealthy(testRack);

      for (const name of names) testRack.rack.machine(name).ail('slow-while-leading');
      expect(await followRunbook(testRack, 'etcd-full-or-slow', { leftWith: 'agent/recovered-by-hand' })).toEqual([
        'etcd-slow',
      ]);
      expect(
        (await testRack.journal()).filter(({ record }) => record.type === 'step.confirmed').at(-1)?.record.step,
      ).toMatch(/^step-down/);
    }));

  it.concurrent('the VIP: lost, duplicated', () =>
    withInstalledCluster(74, three, async (testRack) => {
      for (const name of names) testRack.rack.machine(name).ail('deaf-on-vip');
      expect(await followRunbook(testRack, 'vip-unreachable')).toContain('vip-lost');
      await expectHealthy(testRack);
      const [holder = '', ...others] = departed(testRack);
      expect(others).toEqual([]);
      testRack.rack.machine(holder).ail('keeps-vip');
      expect(await followRunbook(testRack, 'vip-unreachable')).toContain('vip-doubled');
      await expectHealthy(testRack);
    }));

  it.concurrent('a partitioned member, a VIP with an unknown holder, an expired certificate', () =>
    withInstalledCluster(93, three, async (testRack) => {
      const before = idsAt(testRack);
      testRack.rack.machine('cp-2').ail('etcd-cut-off');
      expect(await followRunbook(testRack, 'etcd-member-unhealthy')).toContain('etcd-cut-off');
      expect([departed(testRack), idsAt(testRack)]).toEqual([['cp-2'], before]);

      for (const name of names) testRack.rack.machine(name).ail('hides-vip');
      expectExit(await testRack.run(['recover', '--case', 'vip-lost', '--yes']), 0);
      expect(departed(testRack)[1]).toBe('cp-1');
      await expectHealthy(testRack);

      await bootWith(testRack, 'cp-3', 'certificate-ended');
      const refused = await testRack.run(['recover', '--yes', '--confirm', 'cp-3']);
      expectExit(refused, 3, 'agent/recovered-by-hand');
      expect(refused.events).toContainEqual(expect.objectContaining({ kind: 'keys-refused', machine: 'cp-3' }));
    }));

  it.concurrent('lost credentials, clock skew, a worker that dies and returns', () =>
    withInstalledCluster(75, { controlPlanes: 1, workers: 1 }, async (testRack) => {
      await rm(`${testRack.folder}/demo.kubeconfig`);
      expect(await followRunbook(testRack, 'certificates-and-clocks')).toEqual(['access-ended']);

      await bootWith(testRack, 'cp-1', 'time-servers-gone');
      expectExit(
        await testRack.run(['recover', '--case', 'quorum-lost', '--yes', '--confirm', 'demo']),
        3,
        'agent/recovered-by-hand',
      );
      await testRack.changeFile((text) => {
        const file = parseDocument(text);
        file.setIn(['network', 'timeServers'], [spareTimeServer]);
        return file.toString();
      });
      expect(await followRunbook(testRack, 'certificates-and-clocks')).toEqual(['clock-wrong']);
      await testRack.clock.sleep(minutes(2));

      await testRack.rack.machine('node-1').powerOff();
      await testRack.clock.sleep(minutes(1));
      expect(await followRunbook(testRack, 'dead-worker', { types: ['node-1'] })).toEqual(['worker-dead']);
      expect((await list(testRack, 'v1', 'Node')).filter(isOutOfService)).toHaveLength(1);
      testRack.rack.machine('node-1').powerOn();
      await testRack.clock.sleep(minutes(4));
      expect(await followRunbook(testRack, 'dead-worker')).toEqual(['machine-back']);
      await expectHealthy(testRack, ['cp-1']);
    }));

  it.concurrent('a control plane that has lost its config', () =>
    withInstalledCluster(76, three, async (testRack) => {
      await bootWith(testRack, 'cp-2', 'state-lost');
      // The subnet of a simulated rack is too large to be scanned by default.
      const { events } = await testRack.run(['recover', '--dry-run', '--address', '127.76.1.12']);
      expect(events.findLast(({ type }) => type === 'trouble.found')).toMatchObject({ kind: 'config-lost' });
      const unnamed = await followRunbook(testRack, 'config-lost', {
        types: ['demo'],
        leftWith: 'installer/not-approved',
      });
      expect(etcdMemberNames(testRack)).toEqual(['cp-1', 'cp-3']);
      let cycled: Promise<void> | undefined;
      const found = await followRunbook(testRack, 'config-lost', {
        types: ['cp-2'],
        onEvent(event) {
          if (event.type === 'step.waiting' && event.reason.includes(powerCycleRequired('cp-2')))
            cycled ??= cycle(testRack, 'cp-2');
        },
      });
      await cycled;
      expect([unnamed[0], found[0]]).toEqual(['config-lost', 'half-installed']);
      expect([wipesOf(testRack, 'cp-1'), wipesOf(testRack, 'cp-3')]).toEqual([1, 1]);
      await expectHealthy(testRack);
    }));

  it.concurrent('a dead control plane with a replacement, and a worker that is removed', () =>
    withInstalledCluster(90, { controlPlanes: 3, workers: 1 }, async (testRack, assignSpare) => {
      await testRack.rack.machine('cp-2').powerOff();
      await assignSpare('cp-2');
      expect(await followRunbook(testRack, 'dead-machine', { types: ['cp-2'] })).toContain('control-plane-dead');
      await expectHealthy(testRack);
      await followRunbook(testRack, 'remove-a-machine', { types: ['node-1'] });
      expect((await list(testRack, 'v1', 'Node')).map(({ metadata }) => metadata.name).toSorted()).toEqual(names);
      expect([...names, 'cp-4'].map((name) => wipesOf(testRack, name))).toEqual([1, 1, 1, 1]);
    }));

  it.concurrent('lost quorum: Flux stays held while a machine has a volume that is not in the backup', () =>
    withInstalledCluster(91, { controlPlanes: 5, workers: 1 }, async (testRack, assignSpare) => {
      const fluxPods = async () => [
        ...new Set(
          (await list(testRack, 'apps/v1', 'Deployment'))
            .filter(({ metadata }) => metadata.namespace === 'flux-system')
            .map((one) => dig(one, 'spec', 'replicas')),
        ),
      ];
      testRack.rack.machine('node-1').ail('new-volume');
      for (const name of ['cp-2', 'cp-4', 'cp-5']) await testRack.rack.machine(name).powerOff();
      await assignSpare('cp-2');
      const found = await followRunbook(testRack, 'etcd-quorum-lost', {
        types: ['demo'],
        leftWith: 'agent/volumes-differ',
      });
      // Whether a run finds the restore unfinished depends on the sampled kill points.
      expect(found.filter((kind) => kind !== 'restore-unfinished')).toEqual(['quorum-lost']);
      expect(await fluxPods()).toEqual([0]);
      expect((await testRack.journal()).map(({ record }) => record)).toContainEqual(
        expect.objectContaining({ type: 'machine.removed', machine: 'cp-2' }),
      );
      expect(await statusKinds(testRack)).toContain('restore-unfinished');
      const goOn = ['recover', '--yes', '--override', 'volumes-compared=its data are saved'];
      const { text } = await testRack.file('rack.yaml');
      const moved = parseDocument(text);
      moved.setIn(['flux', 'source', 'path'], './moved');
      await testRack.changeFile(() => moved.toString());
      expectExit(await testRack.run(goOn), 3, 'agent/flux-differs');
      await testRack.changeFile(() => text);
      expectExit(await testRack.run(goOn), 0);
      expect(await fluxPods()).toEqual([1]);
      expect([etcdMemberNames(testRack), departed(testRack), testRack.rack.statistics().bootstraps]).toEqual([
        ['cp-1', 'cp-3'],
        ['cp-3', 'cp-1'],
        2,
      ]);
    }));

  it.concurrent('no control plane is left: a new machine is bootstrapped from the backup', () =>
    withInstalledCluster(92, { controlPlanes: 1, workers: 0 }, async (testRack, assignSpare) => {
      expect(await testRack.run(['backup', 'etcd'], { isPlain: true })).toMatchObject({ exitCode: 0 });
      const before = await list(testRack, 'v1', 'Namespace');
      await testRack.rack.machine('cp-1').powerOff();
      expectExit(await testRack.run(['recover', '--yes']), 3, 'agent/no-control-plane-lives');
      await assignSpare('cp-1');
      await followRunbook(testRack, 'all-control-planes-lost', { types: ['cp-1', 'demo'] });
      await expectHealthy(testRack, ['cp-1']);
      expect(await list(testRack, 'v1', 'Namespace')).toEqual(before);
      expect(testRack.rack.statistics().bootstraps).toBe(2);
    }));
});
