import { blocked, done, type Step, todo, type Verdict } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import {
  deadMemberRemovalBlocker,
  type EtcdCluster,
  type EtcdClusterMember,
} from '../../../rack/access/etcd-cluster.ts';
import { quorumAtRisk } from './leave-etcd.ts';

interface RemoveMemberStepOptions {
  readonly id: bigint;
  readonly name: string;
  readonly queryEtcd: (signal: AbortSignal) => Promise<EtcdCluster>;
  /** Evaluated before the safety checks. A verdict that it returns replaces them. */
  readonly unless?: (member: EtcdClusterMember) => Verdict<never> | undefined;
  readonly drop: (signal: AbortSignal) => Promise<void>;
}

/**
 * Step that removes the etcd member with this ID. Runs only while all other members are healthy and etcd has quorum
 * both with and without it.
 */
export const removeMemberStep = ({ id, name, queryEtcd, unless, drop }: RemoveMemberStepOptions): Step => ({
  id: `drop-member/${id.toString(16)}`,
  title: `Remove ${name} from etcd`,
  machine: name,
  after: [],
  timeout: minutes(30),
  async check(_past, signal) {
    const cluster = await queryEtcd(signal);
    if (cluster.members.length === 0) return blocked(cluster.problems.join('; '));
    const member = cluster.members.find((one) => one.id === id);
    if (member === undefined) return done;
    const instead = unless?.(member);
    if (instead !== undefined) return instead;
    // The other members disagree briefly after a removal.
    if (cluster.doubts.length > 0) return blocked(cluster.doubts.join('; '));
    const reason = deadMemberRemovalBlocker(cluster, id);
    if (reason !== undefined) throw quorumAtRisk({ name, reason });
    return todo('is an etcd member; quorum holds without it');
  },
  apply: (_found, signal) => drop(signal),
});
