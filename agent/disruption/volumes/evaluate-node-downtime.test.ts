import { describe, expect, it } from 'vitest';
import type { StorageReading } from '../../../cluster/index.ts';
import { seconds } from '../../../core/values/millis.ts';
import { drbdReading, linstorReading } from '../../../test/recorded/recorded-storage.ts';
import { evaluateNodeDowntime } from './evaluate-node-downtime.ts';

const forLong = (reading: StorageReading, node: string) =>
  evaluateNodeDowntime(
    [0, 25].map((at) => ({ at: seconds(at), reading })),
    node,
  );

const isFree = { kind: 'free', offline: [] };
const healthy = linstorReading('view-resources-2-plus-tiebreaker');

describe('evaluateNodeDowntime', () => {
  it.each(['n1', 'n2', 'n3'])('allows %s to go down in a healthy recording of LINSTOR and DRBD', (node) => {
    expect(forLong(healthy, node)).toEqual(isFree);
    for (const number of ['04', '08', '10', '16']) expect(forLong(drbdReading(number), node)).toEqual(isFree);
  });

  it.each([
    [
      'all satellites are offline',
      'view-resources-satellites-offline',
      'nodes-connecting',
      /LINSTOR reports node n\d as OFFLINE/,
    ],
    [
      'satellites are back but have not reported yet',
      'view-resources-satellites-offline',
      'nodes-online',
      /has not reported/,
    ],
    [
      'one node is offline and another is being deleted',
      'view-resources-one-satellite-offline',
      'nodes-one-offline',
      /OFFLINE|DELETE/,
    ],
    ['the replicas are disconnected', 'view-resources-disconnected', 'nodes-online', /n1 has not reported .* n2/],
    ['a replica is syncing', 'view-resources-syncing', 'nodes-online', /DISK_ADD_REQUESTED/],
    ['the volume was just created', 'view-resources-fresh', 'nodes-online', /has not reported its disk state/],
    ['no node is registered yet', 'view-resources-2-plus-tiebreaker', 'nodes-empty', /is not registered in LINSTOR/],
  ])('blocks every node while %s', (_what, resources, nodes, reason) => {
    const reading = linstorReading(resources, nodes);
    for (const node of ['n1', 'n2', 'n3'])
      expect(forLong(reading, node)).toEqual({ kind: 'held', reason: expect.stringMatching(reason) as string });
  });

  it.each([
    ['01', 'the replica on n1 is Inconsistent'],
    ['02', 'the replica on n2 is Inconsistent'],
    ['05', 'the connection from n1 to n3 is Connecting'],
    ['06', 'the connection from n1 to n3 is Connecting'],
    ['07', 'the connection from n1 to n3 is Connecting'],
    ['09', 'the connection from n1 to n2 is Connecting'],
    ['11', 'the replica on n3 is Outdated'],
    ['12', 'the replica on n3 is Outdated'],
    ['13', 'replication from n1 to n2 is VerifyS'],
    ['14', 'the replica on n3 is Diskless'],
    ['15', 'the replica on n3 is Diskless'],
    ['17', 'the connection from n1 to n2 is StandAlone'],
    ['18', 'the connection from n1 to n3 is Connecting'],
  ])('blocks every node in recorded DRBD situation %s: %s', (number, message) => {
    for (const node of ['n1', 'n2', 'n3'])
      expect(forLong(drbdReading(number), node)).toEqual({
        kind: 'held',
        reason: expect.stringMatching(`^volume r[01]: ${message}$`) as string,
      });
  });

  it('samples for 25 s and blocks if any sample shows a problem', () => {
    const [bad, at] = [linstorReading('view-resources-disconnected'), seconds];
    expect(evaluateNodeDowntime([], 'n1').kind).toBe('poll-again');
    const early = [0, 24].map((when) => ({ at: at(when), reading: healthy }));
    expect(evaluateNodeDowntime(early, 'n1').kind).toBe('poll-again');
    const flapping = [healthy, bad, healthy].map((reading, index) => ({ at: at(index * 15), reading }));
    expect(evaluateNodeDowntime(flapping, 'n1').kind).toBe('held');
  });

  it('lists volumes that go offline with the node: single replica or lost quorum', () => {
    const without = (...gone: string[]): StorageReading => {
      const replicas = healthy.replicas.filter(({ node }) => !gone.includes(node));
      return { ...healthy, replicas };
    };
    expect(forLong(without('n2', 'n3'), 'n1')).toEqual({
      kind: 'free',
      offline: ['vol1 has its only replica on this node'],
    });
    expect(forLong(without('n3'), 'n1')).toMatchObject({
      kind: 'free',
      offline: [expect.stringContaining('quorum')],
    });
    expect(forLong(without('n1'), 'n1')).toEqual(isFree);
  });
});
