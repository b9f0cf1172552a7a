import { describe, expect, it } from 'vitest';
import type { StorageReading } from '../../../cluster/index.ts';
import { resourcesResponse } from '../../../cluster/linstor/linstor-responses.ts';
import { storageReading } from '../../../cluster/linstor/storage-reading.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { drbdReading, linstorAnswer, linstorReading } from '../../../test/recorded/recorded-storage.ts';
import { describeEvacuation, evacuationBlockers, nodeLostBlockers } from './replica-blockers.ts';

const inSync = linstorReading('view-resources-2-plus-tiebreaker');
const on = (...nodes: string[]): StorageReading => ({
  ...inSync,
  replicas: inSync.replicas.filter(({ node }) => nodes.includes(node)),
});

describe('replicas on a node that is being removed', () => {
  it('can move if they are healthy and another pool has no replica', () => {
    expect(evacuationBlockers(inSync, 'n1', new Map())).toEqual([]);
    const pools = inSync.pools.map((pool) => (pool.node === 'n3' ? { ...pool, name: 'bulk' } : pool));
    expect(evacuationBlockers({ ...inSync, pools }, 'n1', new Map())).toEqual([mentioning('vol1')]);
  });

  it.each([
    ['a', []],
    ['b', [mentioning('vol1')]],
  ])('can move within their failure domain, but not into one that keeps a replica (%s)', (third, reasons) => {
    const zones = new Map(Object.entries({ n1: 'a', n2: 'b', n3: third }));
    const desired = new Map([['vol1', { count: 2, hasRules: false, zones }]]);
    expect(evacuationBlockers(inSync, 'n1', desired)).toEqual(reasons);
  });

  it.each(['disconnected', 'syncing', 'fresh'])('cannot move while LINSTOR shows them %s', (state) => {
    expect(evacuationBlockers(linstorReading(`view-resources-${state}`), 'n1', new Map())).toHaveLength(1);
  });

  it('are listed with the sync progress of the new replica', () => {
    expect(describeEvacuation(linstorReading('view-resources-syncing'), 'n1')).toMatch(
      /^1 .*vol1.*SyncTarget\(.*%\).*n2/,
    );
  });
});

describe('replicas on a dead node', () => {
  it('can be discarded if the remaining replicas are healthy and have quorum', () => {
    expect([inSync, drbdReading('04')].flatMap((reading) => nodeLostBlockers(reading, 'n1'))).toEqual([]);
  });

  // The scores are DRBD's promotion scores in recordings 09 and 06.
  it.each([
    [10_102, []],
    [0, [mentioning('DRBD', 'vol1')]],
  ])('can be discarded with one replica left only if DRBD would promote it (score %i)', (score, reasons) => {
    const told = JSON.stringify(linstorAnswer('view-resources-2-plus-tiebreaker'));
    const scored: unknown = JSON.parse(told.replaceAll('"connections"', `"promotion_score":${score},"connections"`));
    const { replicas } = storageReading({ nodes: [], pools: [], resources: resourcesResponse.parse(scored) });
    expect(nodeLostBlockers({ ...inSync, replicas }, 'n1')).toEqual(reasons);
  });

  it.each([
    [on('n1', 'n3'), mentions('vol1')],
    [on('n1', 'n2'), mentions('vol1')],
    [linstorReading('view-resources-syncing'), mentions('n3', 'DISK_ADD_REQUESTED')],
    [drbdReading('06'), mentions('n3', 'n2', 'Connecting')],
  ])('are kept if they may be the last UpToDate ones (%#)', (reading, why) => {
    expect(nodeLostBlockers(reading, 'n1').join()).toMatch(why);
  });
});
