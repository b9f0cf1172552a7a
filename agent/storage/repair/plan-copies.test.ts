import { expect, it } from 'vitest';
import { linstorOrders, type StorageReading } from '../../../cluster/index.ts';
import { linstorReading } from '../../../test/recorded/recorded-storage.ts';
import { planCopies } from './plan-copies.ts';

const whole = linstorReading('view-resources-2-plus-tiebreaker');
const plan = (reading: Partial<StorageReading>, hasRules = false) =>
  planCopies({ ...whole, ...reading }, new Map(['vol1', 'vol2'].map((name) => [name, { count: 3, hasRules }])));

it('makes a copy of a tie-breaker, or a new one where there is none', () => {
  expect(plan({}).orders).toMatchObject([{ order: linstorOrders.fillPart('vol1', 'n3', 'data') }]);
  expect(plan({ replicas: whole.replicas.slice(0, 2) }).orders).toMatchObject([
    { order: linstorOrders.addCopy('vol1', 'n3', 'data') },
  ]);
});

it('makes none of a volume that is not whole, or whose places have rules', () => {
  expect(plan({ nodes: whole.nodes.slice(1) }).orders).toEqual([]);
  expect(plan({}, true)).toEqual({ orders: [], short: [expect.stringContaining('rules')] });
});

it('promises the room of a pool only once', () => {
  const replicas = ['vol1', 'vol2'].flatMap((resource) =>
    whole.replicas.map((one) => ({
      ...one,
      resource,
      volumes: one.volumes.map((volume) => ({ ...volume, allocatedBytes: 10 ** 9 })),
    })),
  );
  expect(plan({ replicas })).toMatchObject({
    orders: [{ resource: 'vol1' }],
    short: [expect.stringMatching(/^vol2 .* room/)],
  });
});
