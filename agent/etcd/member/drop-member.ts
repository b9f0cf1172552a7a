import { blocked, done, type Step, todo, type Verdict } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import { type EtcdCluster, type EtcdClusterMember, reasonNotToForget } from '../../../rack/access/etcd-cluster.ts';
import { quorumInDanger } from './leave-etcd.ts';

interface DropMember {
  readonly id: bigint;
  readonly name: string;
  readonly ask: (signal: AbortSignal) => Promise<EtcdCluster>;
  /** Asked first: what it answers stands instead. */
  readonly unless?: (member: EtcdClusterMember) => Verdict<never> | undefined;
  readonly drop: (signal: AbortSignal) => Promise<void>;
}

/** etcd has no member of this id any more. Only while all others are well, and a majority with it and without it. */
export const dropMember = ({ id, name, ask, unless, drop }: DropMember): Step => ({
  id: `drop-member/${id.toString(16)}`,
  title: `etcd goes on without ${name}`,
  machine: name,
  after: [],
  timeout: minutes(30),
  async check(_past, signal) {
    const cluster = await ask(signal);
    if (cluster.members.length === 0) return blocked(cluster.problems.join('; '));
    const member = cluster.members.find((one) => one.id === id);
    if (member === undefined) return done;
    const instead = unless?.(member);
    if (instead !== undefined) return instead;
    // For a moment after it was told to go, the others do not agree on that.
    if (cluster.doubts.length > 0) return blocked(cluster.doubts.join('; '));
    const reason = reasonNotToForget(cluster, id);
    if (reason !== undefined) throw quorumInDanger({ name, reason });
    return todo('is a member, and the others have a majority without it');
  },
  apply: (_found, signal) => drop(signal),
});
