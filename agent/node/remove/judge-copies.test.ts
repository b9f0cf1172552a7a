import { describe, expect, it } from 'vitest';
import type { StorageReading } from '../../../cluster/index.ts';
import { resourcesAnswer } from '../../../cluster/linstor/linstor-answers.ts';
import { storageReading } from '../../../cluster/linstor/storage-reading.ts';
import { drbdReading, linstorAnswer, linstorReading } from '../../../test/recorded/recorded-storage.ts';
import { describeEvacuation, reasonsNotToEvacuate, reasonsNotToLose } from './judge-copies.ts';

const whole = linstorReading('view-resources-2-plus-tiebreaker');
const on = (...nodes: string[]): StorageReading => ({
  ...whole,
  replicas: whole.replicas.filter(({ node }) => nodes.includes(node)),
});

describe('copies on a machine that leaves', () => {
  it('move when they are whole and another pool has none of them', () => {
    expect(reasonsNotToEvacuate(whole, 'n1', new Map())).toEqual([]);
    const pools = whole.pools.map((pool) => (pool.node === 'n3' ? { ...pool, name: 'bulk' } : pool));
    expect(reasonsNotToEvacuate({ ...whole, pools }, 'n1', new Map())).toEqual([
      'vol1 has a copy on every machine that has its pool',
    ]);
  });

  it.each([
    ['a', []],
    ['b', [expect.stringContaining('every failure domain')]],
  ])('move into their own failure domain, and into none that keeps a copy (%s)', (third, reasons) => {
    const zones = new Map(Object.entries({ n1: 'a', n2: 'b', n3: third }));
    const wished = new Map([['vol1', { count: 2, hasRules: false, zones }]]);
    expect(reasonsNotToEvacuate(whole, 'n1', wished)).toEqual(reasons);
  });

  it.each(['disconnected', 'syncing', 'fresh'])('stay while LINSTOR shows them %s', (state) => {
    expect(reasonsNotToEvacuate(linstorReading(`view-resources-${state}`), 'n1', new Map())).toHaveLength(1);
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

  // The scores are those of DRBD in the recorded situations 09 and 06.
  it.each([
    [10_102, []],
    [0, [expect.stringContaining('may be behind')]],
  ])('are given up for one other copy only if DRBD would let that be used (score %i)', (score, reasons) => {
    const told = JSON.stringify(linstorAnswer('view-resources-2-plus-tiebreaker'));
    const scored: unknown = JSON.parse(told.replaceAll('"connections"', `"promotion_score":${score},"connections"`));
    const { replicas } = storageReading({ nodes: [], pools: [], resources: resourcesAnswer.parse(scored) });
    expect(reasonsNotToLose({ ...whole, replicas }, 'n1')).toEqual(reasons);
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
