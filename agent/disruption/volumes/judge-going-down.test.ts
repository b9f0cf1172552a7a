import { describe, expect, it } from 'vitest';
import type { StorageReading } from '../../../cluster/index.ts';
import { seconds } from '../../../core/values/millis.ts';
import { drbdReading, linstorReading } from '../../../test/recorded/recorded-storage.ts';
import { judgeGoingDown } from './judge-going-down.ts';

const forLong = (reading: StorageReading, node: string) =>
  judgeGoingDown(
    [0, 25].map((at) => ({ at: seconds(at), reading })),
    node,
  );

const isFree = { kind: 'free', offline: [] };
const healthy = linstorReading('view-resources-2-plus-tiebreaker');

describe('judgeGoingDown', () => {
  it.each(['n1', 'n2', 'n3'])('lets %s go where a real LINSTOR and DRBD were well', (node) => {
    expect(forLong(healthy, node)).toEqual(isFree);
    for (const number of ['04', '08', '10', '16']) expect(forLong(drbdReading(number), node)).toEqual(isFree);
  });

  it.each([
    [
      'all satellites are offline',
      'view-resources-satellites-offline',
      'nodes-connecting',
      /LINSTOR calls n\d OFFLINE/,
    ],
    ['they are back, and have said nothing yet', 'view-resources-satellites-offline', 'nodes-online', /does not say/],
    [
      'one is offline and another is deleted',
      'view-resources-one-satellite-offline',
      'nodes-one-offline',
      /OFFLINE|DELETE/,
    ],
    ['the replicas are disconnected', 'view-resources-disconnected', 'nodes-online', /n1 does not say .* n2/],
    ['a replica is being filled', 'view-resources-syncing', 'nodes-online', /DISK_ADD_REQUESTED/],
    ['the volume is fresh', 'view-resources-fresh', 'nodes-online', /does not say whether its copy is good/],
    ['no node is known yet', 'view-resources-2-plus-tiebreaker', 'nodes-empty', /does not know/],
  ])('holds every node while %s', (_what, resources, nodes, reason) => {
    const reading = linstorReading(resources, nodes);
    for (const node of ['n1', 'n2', 'n3'])
      expect(forLong(reading, node)).toEqual({ kind: 'held', reason: expect.stringMatching(reason) as string });
  });

  it.each([
    ['01', 'the copy on n1 is Inconsistent'],
    ['02', 'the copy on n2 is Inconsistent'],
    ['05', 'n1 says of n3: Connecting'],
    ['06', 'n1 says of n3: Connecting'],
    ['07', 'n1 says of n3: Connecting'],
    ['09', 'n1 says of n2: Connecting'],
    ['11', 'the copy on n3 is Outdated'],
    ['12', 'the copy on n3 is Outdated'],
    ['13', 'n1 says of n2: VerifyS'],
    ['14', 'the copy on n3 is Diskless'],
    ['15', 'the copy on n3 is Diskless'],
    ['17', 'n1 says of n2: StandAlone'],
    ['18', 'n1 says of n3: Connecting'],
  ])('holds every node in situation %s of a real DRBD: %s', (number, says) => {
    for (const node of ['n1', 'n2', 'n3'])
      expect(forLong(drbdReading(number), node)).toEqual({
        kind: 'held',
        reason: expect.stringMatching(`^volume r[01]: ${says}$`) as string,
      });
  });

  it('looks on for 25 s, and holds for trouble in any one look', () => {
    const [bad, at] = [linstorReading('view-resources-disconnected'), seconds];
    expect(judgeGoingDown([], 'n1').kind).toBe('look-on');
    const early = [0, 24].map((when) => ({ at: at(when), reading: healthy }));
    expect(judgeGoingDown(early, 'n1').kind).toBe('look-on');
    const flapping = [healthy, bad, healthy].map((reading, index) => ({ at: at(index * 15), reading }));
    expect(judgeGoingDown(flapping, 'n1').kind).toBe('held');
  });

  it('names what is offline while the node is: the only copy, and what has no majority', () => {
    const without = (...gone: string[]): StorageReading => {
      const replicas = healthy.replicas.filter(({ node }) => !gone.includes(node));
      return { ...healthy, replicas };
    };
    expect(forLong(without('n2', 'n3'), 'n1')).toEqual({ kind: 'free', offline: ['vol1 has its only copy there'] });
    expect(forLong(without('n3'), 'n1')).toMatchObject({
      kind: 'free',
      offline: [expect.stringContaining('majority')],
    });
    expect(forLong(without('n1'), 'n1')).toEqual(isFree);
  });
});
