import { describe, expect, it } from 'vitest';
import type { StorageReading } from '../../../cluster/index.ts';
import { seconds } from '../../../core/values/millis.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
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
    ['all satellites are offline', 'view-resources-satellites-offline', 'nodes-connecting', /n\d.*OFFLINE/],
    [
      'satellites are back but have not reported yet',
      'view-resources-satellites-offline',
      'nodes-online',
      mentions('vol1', 'n1'),
    ],
    [
      'one node is offline and another is being deleted',
      'view-resources-one-satellite-offline',
      'nodes-one-offline',
      /OFFLINE|DELETE/,
    ],
    ['the replicas are disconnected', 'view-resources-disconnected', 'nodes-online', mentions('vol1', 'n1', 'n2')],
    ['a replica is syncing', 'view-resources-syncing', 'nodes-online', /DISK_ADD_REQUESTED/],
    ['the volume was just created', 'view-resources-fresh', 'nodes-online', mentions('vol1', 'n1')],
    ['no node is registered yet', 'view-resources-2-plus-tiebreaker', 'nodes-empty', /^(?!.*vol1).*n\d.*LINSTOR/],
  ])('blocks every node while %s', (_what, resources, nodes, reason) => {
    const reading = linstorReading(resources, nodes);
    for (const node of ['n1', 'n2', 'n3'])
      expect(forLong(reading, node)).toEqual({ kind: 'held', reason: expect.stringMatching(reason) as string });
  });

  it.each([
    ['01', ['n1', 'Inconsistent']],
    ['02', ['n2', 'Inconsistent']],
    ['05', ['n1', 'n3', 'Connecting']],
    ['06', ['n1', 'n3', 'Connecting']],
    ['07', ['n1', 'n3', 'Connecting']],
    ['09', ['n1', 'n2', 'Connecting']],
    ['11', ['n3', 'Outdated']],
    ['12', ['n3', 'Outdated']],
    ['13', ['n1', 'n2', 'VerifyS']],
    ['14', ['n3', 'Diskless']],
    ['15', ['n3', 'Diskless']],
    ['17', ['n1', 'n2', 'StandAlone']],
    ['18', ['n1', 'n3', 'Connecting']],
  ])('blocks every node in recorded DRBD situation %s: %j', (number, values) => {
    for (const node of ['n1', 'n2', 'n3'])
      expect(forLong(drbdReading(number), node)).toEqual({
        kind: 'held',
        reason: expect.stringMatching(['r[01]', ...values].join('.*')) as string,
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
      offline: [mentioning('vol1')],
    });
    expect(forLong(without('n3'), 'n1')).toMatchObject({
      kind: 'free',
      offline: [mentioning('vol1', 'tie-breaker')],
    });
    expect(forLong(without('n1'), 'n1')).toEqual(isFree);
  });
});
