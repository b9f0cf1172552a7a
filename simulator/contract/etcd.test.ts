import { isDeepStrictEqual } from 'node:util';
import { afterEach, describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { connectTalos, type TalosClient } from '../../talos/index.ts';
import { etcdOnVip, type LoneNode, startLoneNode } from '../lone-node.fixture.ts';
import { liveOutcome, outcomeOf, type RecordedCall, recordedCalls } from './recorded-calls.ts';

/** The config's Kubernetes endpoint is unreachable. */
const withoutKubernetes = (config: string) => config.replaceAll(/(https:\/\/127\.\d+\.)2\.1:6443/g, '$19.9:6443');
const notOnVip = (config: string) =>
  etcdOnVip(config).replace(/^( {2}etcd:\n)/m, '$1    advertisedSubnets:\n      - 127.0.0.0/8\n');

describe('simulated etcd compared with recordings of a real node', () => {
  const open: { close(): unknown }[] = [];
  afterEach(async () => {
    for (const one of open.splice(0)) await one.close();
  });

  const start = async (patch: (config: string) => string) => {
    const lone = await startLoneNode({ net: 106, talosVersion: 'v1.13.9', isInstalled: true, patch });
    const client = connectTalos({ address: lone.address, keys: lone.keys });
    open.push(client, lone);
    await client.bootstrap();
    while (lone.node.services.get('etcd')?.healthy !== true) await lone.node.host.clock.sleep(millis(100));
    return { lone, client };
  };
  const clusterOf = ({ node }: LoneNode) => node.host.fabric.etcd.clusters[0]!;

  /** A call counts as hanging when it misses this deadline, which the slowest simulated response meets. */
  const call = (
    client: TalosClient,
    { call, with: request, fault }: RecordedCall,
    memberId: bigint,
  ): Promise<unknown> => {
    const options = { ...request, ...(fault === 'talos/unreachable' ? { deadline: millis(400) } : {}) };
    if (call === 'etcdRemoveMember') return client.etcdRemoveMember(memberId, options);
    if (call === 'etcdSnapshot') {
      return Array.fromAsync(client.etcdSnapshot(options)).then((pieces) => Buffer.concat(pieces).length);
    }
    return client[call as 'etcdMembers'](options);
  };

  it.each([
    { recording: 'etcd-deaf-on-vip', patch: notOnVip },
    { recording: 'etcd-on-vip', patch: etcdOnVip },
  ])('matches the $recording recording', async ({ recording, patch }) => {
    const { client } = await start((config) => withoutKubernetes(patch(config)));
    for (const row of await recordedCalls(recording)) {
      expect([row.call, await liveOutcome(call(client, row, 1n), row)]).toEqual([row.call, outcomeOf(row)]);
    }
  });

  it('rejoins with a new ID after leaving and rebooting, as in etcd-joins', async () => {
    const { lone, client } = await start(etcdOnVip);
    const cluster = clusterOf(lone);
    const before = lone.node.etcdMemberId;
    Object.assign(cluster.add('cp-2', '127.106.2.12', false), { isUp: true, isNamed: true });
    await client.etcdLeave();
    expect(cluster.listed.map(({ hostname }) => hostname)).toEqual(['cp-2']);
    const booted = lone.nextBoot();
    await client.reboot();
    await booted;
    const seen: object[] = [];
    while (seen.length < 3) {
      const own = cluster.listed.find(({ hostname }) => hostname === 'cp-1');
      const now = own && { hostname: own.isNamed ? 'cp-3' : '', isLearner: own.isLearner };
      if (now !== undefined && !isDeepStrictEqual(now, seen.at(-1))) seen.push(now);
      await lone.node.host.clock.sleep(millis(50));
    }
    expect(seen).toEqual(await recordedCalls('etcd-joins'));
    expect(lone.node.etcdMemberId).not.toBe(before);
  });

  it('matches the etcd-quorum-lost recording', async () => {
    const { lone, client } = await start((config) => withoutKubernetes(etcdOnVip(config)));
    const paused = clusterOf(lone).add('cp-2', '127.106.2.12', false);
    const rows = await recordedCalls('etcd-quorum-lost');
    const outcomes = await Promise.all(rows.map((row) => liveOutcome(call(client, row, paused.id), row)));
    expect(outcomes).toEqual(rows.map(outcomeOf));
  });
});
