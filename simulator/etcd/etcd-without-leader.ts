import { status } from '@grpc/grpc-js';
import type { Millis } from '../../core/values/millis.ts';
import { Refusal } from '../api/talos-call.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { pace } from '../time/pace.ts';
import { aborted } from '../time/sleep-unless-aborted.ts';
import type { EtcdCluster } from './sim-etcd.ts';

/** How an etcd call fails. */
interface NoLeaderFailure {
  /** Delay before the error. With `never`, the call hangs until it is cancelled. */
  readonly after: Millis | 'never';
  /** The prefix that Talos adds to the etcd error; `ID` stands for the member ID. */
  readonly says?: string;
}

/**
 * How calls fail without an etcd leader. Recorded on Talos v1.13.9 with one of two members paused; `etcdLeaveCluster`
 * and `etcdAlarmDisarm` follow the Talos source. Snapshot, status and defragment need only the local member and still
 * work.
 */
const noLeaderFailures = {
  etcdMemberList: { after: pace.etcdReadTimeout },
  etcdForfeitLeadership: {
    after: pace.etcdReadTimeout,
    says: 'failed to forfeit leadership: failed to list etcd members: ',
  },
  etcdRemoveMemberByID: { after: pace.etcdRefuses, says: 'failed to remove member: failed to remove member ID: ' },
  etcdLeaveCluster: { after: pace.etcdRefuses, says: 'failed to leave cluster: failed to remove member ID: ' },
  etcdAlarmList: { after: 'never' },
  etcdAlarmDisarm: { after: 'never' },
} as const satisfies Readonly<Record<string, NoLeaderFailure>>;

/** Returns if etcd has a leader. Otherwise fails the call with the real error after the real delay. */
export async function requireLeader(
  { host, isEtcdCutOff }: TalosNode,
  cluster: EtcdCluster,
  call: keyof typeof noLeaderFailures,
  signal: AbortSignal,
  memberId = 0n,
): Promise<void> {
  if (cluster.hasQuorum && !isEtcdCutOff) return;
  const { after, says = '' }: NoLeaderFailure = noLeaderFailures[call];
  await (after === 'never' ? aborted(signal) : host.clock.sleep(after, signal));
  throw new Refusal(status.UNKNOWN, `${says.replace('ID', String(memberId))}etcdserver: no leader`);
}
