import { describe, expect, it } from 'vitest';
import type { StorageReading } from '../../cluster/index.ts';
import { drbdReading, linstorReading } from '../../test/recorded/recorded-storage.ts';
import { describeEvacuation, reasonsNotToEvacuate, reasonsNotToLose } from './judge-copies.ts';

const whole = linstorReading('view-resources-2-plus-tiebreaker');
const on = (...nodes: string[]): StorageReading => ({
  ...whole,
  replicas: whole.replicas.filter(({ node }) => nodes.includes(node)),
});

describe('copies on a machine that leaves', () => {
  it('move when they are whole and another pool has none of them', () => {
    expect(reasonsNotToEvacuate(whole, 'n1')).toEqual([]);
    expect(reasonsNotToEvacuate({ ...whole, pools: whole.pools.filter(({ node }) => node !== 'n3') }, 'n1')).toEqual([
      'vol1 has a copy on every machine that has a pool',
    ]);
  });

  it.each(['disconnected', 'syncing', 'fresh'])('stay while LINSTOR shows them %s', (state) => {
    expect(reasonsNotToEvacuate(linstorReading(`view-resources-${state}`), 'n1')).toHaveLength(1);
  });

  it('are waited for with how far the new one is', () => {
    expect(describeEvacuation(linstorReading('view-resources-syncing'), 'n1')).toMatch(
      /^1 still on it: vol1 \(SyncTarget\(.*%\) on n2\)$/,
    );
  });
});

describe('copies on a machine that is dead', () => {
  it('are given up when a majority of the others is whole', () => {
    expect([whole, drbdReading('04')].flatMap((reading) => reasonsNotToLose(reading, 'n1'))).toEqual([]);
  });

  it.each([
    [on('n1', 'n3'), /its only copy/],
    [on('n1', 'n2'), /no majority/],
    [linstorReading('view-resources-syncing'), /is marked DISK_ADD/],
    [drbdReading('06'), /says of/],
  ])('are kept when they may be the last current ones (%#)', (reading, why) => {
    expect(reasonsNotToLose(reading, 'n1').join()).toMatch(why);
  });
});
