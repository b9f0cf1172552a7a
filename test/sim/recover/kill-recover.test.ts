import { rm } from 'node:fs/promises';
import { describe, expect, it } from 'vitest';
import { parseDocument } from 'yaml';
import { connectKube, dig, isCordoned, isOutOfService } from '../../../cluster/index.ts';
import { minutes } from '../../../core/values/millis.ts';
import { type SimAilment, spareTimeServer } from '../../../simulator/node/ailments.ts';
import { expectExit } from '../site/expect-exit.ts';
import { followRunbook } from '../site/follow-runbook.ts';
import type { Site } from '../site/start-site.ts';
import { membersAt, visitCluster } from '../site/visit-cluster.ts';
import { wipesOf } from '../site/visit-site.ts';

const three = { controlPlanes: 3, workers: 0 };
const names = ['cp-1', 'cp-2', 'cp-3'];

async function cycle(site: Site, name: string): Promise<void> {
  await site.rack.machine(name).powerOff();
  site.rack.machine(name).powerOn();
}

async function bootWith(site: Site, name: string, ailment: SimAilment): Promise<void> {
  site.rack.machine(name).ail(ailment);
  await cycle(site, name);
  await site.clock.sleep(minutes(4));
}

async function list(site: Site, apiVersion: string, kind: string) {
  const client = connectKube((await site.file('demo.kubeconfig')).text);
  return client.list(apiVersion, kind).finally(() => void client.close());
}

async function expectWhole(site: Site, members = names): Promise<void> {
  expect((await site.run(['recover'])).events.at(-1)).toMatchObject({ outcome: 'nothing to recover' });
  expect(membersAt(site)).toEqual(members);
  expect((await list(site, 'v1', 'Node')).filter(isCordoned)).toEqual([]);
  expect(site.rack.statistics().departures.flatMap(({ othersDown }) => othersDown)).toEqual([]);
}

const idsAt = (site: Site) =>
  site.rack.statistics().etcdMembers.map(({ hostname, memberId }) => `${hostname} ${memberId}`);
const departed = (site: Site) => site.rack.statistics().departures.map(({ hostname }) => hostname);

/** With a kill after every record, one runbook takes hundreds of runs of the command. */
const timeout = 1_800_000;

describe('the recover runbooks, with commands that are killed repeatedly', { timeout }, () => {
  it.concurrent('etcd: a corrupt member, a member that does not start, a full database, a slow disk', () =>
    visitCluster(73, three, async (site) => {
      const before = idsAt(site);
      site.rack.machine('cp-2').ail('etcd-corrupt');
      expectExit(await site.run(['recover', '--yes']), 3, 'installer/not-approved');
      expect((await followRunbook(site, 'etcd-member-unhealthy', { types: ['cp-2'] })).slice(0, 2)).toEqual([
        'etcd-corrupt',
        'etcd-left',
      ]);
      await bootWith(site, 'cp-3', 'etcd-damaged');
      expect((await followRunbook(site, 'etcd-member-unhealthy', { types: ['cp-3'] })).slice(0, 2)).toEqual([
        'etcd-member-stuck',
        'etcd-left',
      ]);
      expect(idsAt(site).filter((id) => before.includes(id))).toEqual([expect.stringMatching(/^cp-1/)]);
      expect(departed(site)).toEqual(['cp-2', 'cp-3']);

      site.rack.fillEtcd();
      expect(await followRunbook(site, 'etcd-full-or-slow')).toEqual(['etcd-full']);
      await expectWhole(site);

      for (const name of names) site.rack.machine(name).ail('slow-while-leading');
      expect(await followRunbook(site, 'etcd-full-or-slow', { leftWith: 'agent/recovered-by-hand' })).toEqual([
        'etcd-slow',
      ]);
      expect(
        (await site.journal()).filter(({ record }) => record.type === 'step.confirmed').at(-1)?.record.step,
      ).toMatch(/^step-down/);
    }));

  it.concurrent('the VIP: lost, duplicated', () =>
    visitCluster(74, three, async (site) => {
      for (const name of names) site.rack.machine(name).ail('deaf-on-vip');
      expect(await followRunbook(site, 'vip-unreachable')).toContain('vip-lost');
      await expectWhole(site);
      const [holder = '', ...others] = departed(site);
      expect(others).toEqual([]);
      site.rack.machine(holder).ail('keeps-vip');
      expect(await followRunbook(site, 'vip-unreachable')).toContain('vip-doubled');
      await expectWhole(site);
    }));

  it.concurrent('a partitioned member, a VIP with an unknown holder, an expired certificate', () =>
    visitCluster(93, three, async (site) => {
      const before = idsAt(site);
      site.rack.machine('cp-2').ail('etcd-cut-off');
      expect(await followRunbook(site, 'etcd-member-unhealthy')).toContain('etcd-cut-off');
      expect([departed(site), idsAt(site)]).toEqual([['cp-2'], before]);

      for (const name of names) site.rack.machine(name).ail('hides-vip');
      expectExit(await site.run(['recover', '--case', 'vip-lost', '--yes']), 0);
      expect(departed(site)[1]).toBe('cp-1');
      await expectWhole(site);

      await bootWith(site, 'cp-3', 'certificate-ended');
      const refused = await site.run(['recover', '--yes', '--confirm', 'cp-3']);
      expectExit(refused, 3, 'agent/recovered-by-hand');
      expect(refused.events).toContainEqual(expect.objectContaining({ kind: 'keys-refused', machine: 'cp-3' }));
    }));

  it.concurrent('lost credentials, clock skew, a worker that dies and returns', () =>
    visitCluster(75, { controlPlanes: 1, workers: 1 }, async (site) => {
      await rm(`${site.folder}/demo.kubeconfig`);
      expect(await followRunbook(site, 'certificates-and-clocks')).toEqual(['access-ended']);

      await bootWith(site, 'cp-1', 'time-servers-gone');
      expectExit(
        await site.run(['recover', '--case', 'quorum-lost', '--yes', '--confirm', 'demo']),
        3,
        'agent/recovered-by-hand',
      );
      await site.changeFile((text) => {
        const file = parseDocument(text);
        file.setIn(['network', 'timeServers'], [spareTimeServer]);
        return file.toString();
      });
      expect(await followRunbook(site, 'certificates-and-clocks')).toEqual(['clock-wrong']);
      await site.clock.sleep(minutes(2));

      await site.rack.machine('node-1').powerOff();
      await site.clock.sleep(minutes(1));
      expect(await followRunbook(site, 'dead-worker', { types: ['node-1'] })).toEqual(['worker-dead']);
      expect((await list(site, 'v1', 'Node')).filter(isOutOfService)).toHaveLength(1);
      site.rack.machine('node-1').powerOn();
      await site.clock.sleep(minutes(4));
      expect(await followRunbook(site, 'dead-worker')).toEqual(['machine-back']);
      await expectWhole(site, ['cp-1']);
    }));

  it.concurrent('a control plane that has lost its config', () =>
    visitCluster(76, three, async (site) => {
      await bootWith(site, 'cp-2', 'state-lost');
      // The subnet of a simulated rack is too large to be scanned by default.
      const { events } = await site.run(['recover', '--dry-run', '--address', '127.76.1.12']);
      expect(events.findLast(({ type }) => type === 'trouble.found')).toMatchObject({ kind: 'config-lost' });
      const unnamed = await followRunbook(site, 'config-lost', { types: ['demo'], leftWith: 'installer/not-approved' });
      expect(membersAt(site)).toEqual(['cp-1', 'cp-3']);
      let cycled: Promise<void> | undefined;
      const found = await followRunbook(site, 'config-lost', {
        types: ['cp-2'],
        onEvent(event) {
          if (event.type === 'step.waiting' && event.reason.includes('power-cycle cp-2'))
            cycled ??= cycle(site, 'cp-2');
        },
      });
      await cycled;
      expect([unnamed[0], found[0]]).toEqual(['config-lost', 'half-installed']);
      expect([wipesOf(site, 'cp-1'), wipesOf(site, 'cp-3')]).toEqual([1, 1]);
      await expectWhole(site);
    }));

  it.concurrent('a dead control plane with a replacement, and a worker that is removed', () =>
    visitCluster(90, { controlPlanes: 3, workers: 1 }, async (site, putSpareInto) => {
      await site.rack.machine('cp-2').powerOff();
      await putSpareInto('cp-2');
      expect(await followRunbook(site, 'dead-machine', { types: ['cp-2'] })).toContain('control-plane-dead');
      await expectWhole(site);
      await followRunbook(site, 'remove-a-machine', { types: ['node-1'] });
      expect((await list(site, 'v1', 'Node')).map(({ metadata }) => metadata.name).toSorted()).toEqual(names);
      expect([...names, 'cp-4'].map((name) => wipesOf(site, name))).toEqual([1, 1, 1, 1]);
    }));

  it.concurrent('lost quorum: Flux stays held while a machine has a volume that is not in the backup', () =>
    visitCluster(91, { controlPlanes: 5, workers: 1 }, async (site, putSpareInto) => {
      const fluxPods = async () => [
        ...new Set(
          (await list(site, 'apps/v1', 'Deployment'))
            .filter(({ metadata }) => metadata.namespace === 'flux-system')
            .map((one) => dig(one, 'spec', 'replicas')),
        ),
      ];
      site.rack.machine('node-1').ail('new-volume');
      for (const name of ['cp-2', 'cp-4', 'cp-5']) await site.rack.machine(name).powerOff();
      await putSpareInto('cp-2');
      const found = await followRunbook(site, 'etcd-quorum-lost', {
        types: ['demo'],
        leftWith: 'agent/volumes-differ',
      });
      expect(found).toEqual(['quorum-lost', 'restore-unfinished']);
      expect(await fluxPods()).toEqual([0]);
      expect((await site.journal()).map(({ record }) => record)).toContainEqual(
        expect.objectContaining({ type: 'machine.removed', machine: 'cp-2' }),
      );
      expect((await site.run(['status'], { isPlain: true })).out).toContain('An etcd restore is unfinished');
      const goOn = ['recover', '--yes', '--override', 'volumes-compared=its data are saved'];
      const { text } = await site.file('rack.yaml');
      const moved = parseDocument(text);
      moved.setIn(['flux', 'source', 'path'], './moved');
      await site.changeFile(() => moved.toString());
      expectExit(await site.run(goOn), 3, 'agent/flux-differs');
      await site.changeFile(() => text);
      expectExit(await site.run(goOn), 0);
      expect(await fluxPods()).toEqual([1]);
      expect([membersAt(site), departed(site), site.rack.statistics().bootstraps]).toEqual([
        ['cp-1', 'cp-3'],
        ['cp-3', 'cp-1'],
        2,
      ]);
    }));

  it.concurrent('no control plane is left: a new machine is bootstrapped from the backup', () =>
    visitCluster(92, { controlPlanes: 1, workers: 0 }, async (site, putSpareInto) => {
      expect(await site.run(['backup', 'etcd'], { isPlain: true })).toMatchObject({ exitCode: 0 });
      const before = await list(site, 'v1', 'Namespace');
      await site.rack.machine('cp-1').powerOff();
      expectExit(await site.run(['recover', '--yes']), 3, 'agent/no-control-plane-lives');
      await putSpareInto('cp-1');
      await followRunbook(site, 'all-control-planes-lost', { types: ['cp-1', 'demo'] });
      await expectWhole(site, ['cp-1']);
      expect(await list(site, 'v1', 'Namespace')).toEqual(before);
      expect(site.rack.statistics().bootstraps).toBe(2);
    }));
});
