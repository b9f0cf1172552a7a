import { describe, expect, it } from 'vitest';
import { queryEtcdCluster, type UseEtcdClient } from '../../../rack/access/etcd-cluster.ts';
import { quorumBlocker } from './etcd-quorum-gate.ts';

/** The states of an etcd member. A `full` member votes and raises an alarm. */
const states = ['well', 'stopped', 'learner', 'full'] as const;
type State = (typeof states)[number];

/** Generates every cluster of this size, ignoring the order of members that are in the same state. */
const clustersOf = (count: number, from = 0): readonly (readonly State[])[] =>
  count === 0
    ? [[]]
    : states.slice(from).flatMap((state, at) => clustersOf(count - 1, from + at).map((rest) => [state, ...rest]));

/** Models a Raft election: every running voter votes, and a majority of all voters is required. */
function electsLeader(members: readonly State[], gone?: number): boolean {
  const voters = members.flatMap((state, at) => (state === 'learner' ? [] : [{ state, at }]));
  const votes = voters.filter(({ state, at }) => state !== 'stopped' && at !== gone).length;
  return votes > voters.length - votes;
}

const entryOf = (at: number) =>
  ({ name: `cp-${at + 1}`, role: 'controlplane', address: `10.0.0.${at + 1}`, disk: { serial: `${at}` } }) as const;

/** The Talos API responses for the members of such a cluster. */
const answering =
  (members: readonly State[]): UseEtcdClient =>
  async ({ name }, use) => {
    const self = members.findIndex((_, at) => entryOf(at).name === name);
    if (members[self] === 'stopped') throw new Error(`${name} did not answer`);
    const needsLeader = (answer: unknown) => {
      if (!electsLeader(members)) throw new Error('etcdserver: no leader');
      return answer as never;
    };
    const listed = members.map((state, at) => ({
      id: BigInt(at + 1),
      hostname: entryOf(at).name,
      peerUrls: [`https://${entryOf(at).address}:2380`],
      isLearner: state === 'learner',
    }));
    const alarms = members.flatMap((state, at) =>
      state === 'full' ? [{ memberId: BigInt(at + 1), alarm: 'NOSPACE' }] : [],
    );
    return use({
      etcdMembers: async () => needsLeader(listed),
      etcdStatus: async () =>
        ({ memberId: BigInt(self + 1), errors: [], ...(electsLeader(members) ? { leader: 1n } : {}) }) as never,
      etcdAlarms: async () => needsLeader(alarms),
    });
  };

describe('an etcd member may stop', () => {
  it.each([1, 2, 3, 4, 5, 6, 7, 8, 9])(
    'in a cluster of %i only if all members are healthy and can elect a leader without it',
    async (count) => {
      const { signal } = new AbortController();
      const entries = Array.from({ length: count }, (_, at) => entryOf(at));
      for (const members of clustersOf(count)) {
        const cluster = await queryEtcdCluster(entries, answering(members), signal);
        const areHealthy = members.every((state) => state === 'well');
        for (const [gone, { name }] of entries.entries()) {
          const refusal = quorumBlocker(cluster, name);
          const description = `${name} of ${members.join(', ')}: ${refusal?.reason}`;
          expect(refusal === undefined, description).toBe(areHealthy && electsLeader(members, gone));
          // A refusal is transient exactly when waiting can help.
          if (areHealthy && refusal !== undefined) expect(refusal.isTransient, description).toBe(false);
          if (refusal?.isTransient === false) expect(count, description).toBeLessThan(3);
        }
      }
    },
  );
});
