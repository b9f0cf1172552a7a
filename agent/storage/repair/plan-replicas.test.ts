import { expect, it } from 'vitest';
import { type KubeClient, linstorRequests, readDesiredReplicas, type StorageReading } from '../../../cluster/index.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { linstorReading } from '../../../test/recorded/recorded-storage.ts';
import { planReplicas } from './plan-replicas.ts';

const inSync = linstorReading('view-resources-2-plus-tiebreaker');
const plan = (reading: Partial<StorageReading>, hasRules = false) =>
  planReplicas({ ...inSync, ...reading }, new Map(['vol1', 'vol2'].map((name) => [name, { count: 3, hasRules }])));

it('converts a tie-breaker to a diskful replica, or adds a replica if there is none', () => {
  expect(plan({}).orders).toMatchObject([{ order: linstorRequests.fillPart('vol1', 'n3', 'data') }]);
  expect(plan({ replicas: inSync.replicas.slice(0, 2) }).orders).toMatchObject([
    { order: linstorRequests.addCopy('vol1', 'n3', 'data') },
  ]);
});

it('adds no replica to a volume that is unhealthy or has placement rules', () => {
  expect(plan({ nodes: inSync.nodes.slice(1) }).orders).toEqual([]);
  expect(plan({}, true)).toEqual({
    orders: [],
    short: [{ resource: 'vol1', reason: mentioning('vol1', 2, 3, 'LINSTOR') }],
  });
});

it('does not allocate the free space of a pool twice', () => {
  const replicas = ['vol1', 'vol2'].flatMap((resource) =>
    inSync.replicas.map((one) => ({
      ...one,
      resource,
      volumes: one.volumes.map((volume) => ({ ...volume, allocatedBytes: 10 ** 9 })),
    })),
  );
  expect(plan({ replicas })).toMatchObject({
    orders: [{ resource: 'vol1' }],
    short: [{ resource: 'vol2' }],
  });
});

const zone = 'Aux/topology/topology.kubernetes.io/zone';

it.each([
  [['a', 'b', 'c'], [], ['n2', 'n3']],
  [['a', 'a', 'c'], [], ['n3']],
  [['a', 'b', 'b'], [], ['n2']],
  [['a', undefined, 'c'], [], ['n3']],
  [['a', 'b', 'c'], ['Aux/site'], []],
])('with failure domains %j and extra rules %j, adds replicas on %j to the one on n1', async (zones, same, nodes) => {
  const answers: Record<string, unknown> = {
    '/v1/nodes': zones.map((one, at) => ({ name: `n${at + 1}`, props: one && { [zone]: one } })),
    '/v1/resource-definitions': [{ name: 'vol1', resource_group_name: 'sc' }],
    '/v1/resource-groups': [
      { name: 'sc', select_filter: { place_count: 3, replicas_on_different: [zone], replicas_on_same: same } },
    ],
  };
  const desired = await readDesiredReplicas({
    list: async () => [{ metadata: { name: 'linstor-controller' } }],
    getFromService: async ({ path }: { path: string }) => answers[path],
  } as unknown as KubeClient);
  const pools = inSync.pools.map((pool) => ({ ...pool, freeBytes: 2 * 10 ** 9 }));
  const { orders } = planReplicas({ ...inSync, pools, replicas: inSync.replicas.slice(0, 1) }, desired);
  expect(orders.map(({ node }) => node)).toEqual(nodes);
});
