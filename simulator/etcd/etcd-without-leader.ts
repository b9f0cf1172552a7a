import { status } from '@grpc/grpc-js';
import type { Millis } from '../../core/values/millis.ts';
import { Refusal } from '../api/talos-call.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { pace } from '../time/pace.ts';
import { aborted } from '../time/still-on.ts';
import type { EtcdCluster } from './sim-etcd.ts';

/** How a call to etcd ends. */
interface Ending {
  /** `never`: it hangs until the caller leaves. */
  readonly after: Millis | 'never';
  /** What Talos writes before the words of etcd; `ID` is the member that it is about. */
  readonly says?: string;
}

/**
 * What calls come to while no member leads, as Talos v1.13.9 answered with one of two members paused; `etcdLeaveCluster`
 * and `etcdAlarmDisarm` by its source. What is not here goes on: snapshot, status and defragmentation ask one member alone.
 */
const endings = {
  etcdMemberList: { after: pace.etcdGivesUp },
  etcdForfeitLeadership: {
    after: pace.etcdGivesUp,
    says: 'failed to forfeit leadership: failed to list etcd members: ',
  },
  etcdRemoveMemberByID: { after: pace.etcdRefuses, says: 'failed to remove member: failed to remove member ID: ' },
  etcdLeaveCluster: { after: pace.etcdRefuses, says: 'failed to leave cluster: failed to remove member ID: ' },
  etcdAlarmList: { after: 'never' },
  etcdAlarmDisarm: { after: 'never' },
} as const satisfies Readonly<Record<string, Ending>>;

/** Returns when a member leads; else ends the call in the way and at the time in which it ends in life. */
export async function requireLeader(
  { host, isEtcdCutOff }: TalosNode,
  cluster: EtcdCluster,
  call: keyof typeof endings,
  signal: AbortSignal,
  memberId = 0n,
): Promise<void> {
  if (cluster.hasQuorum && !isEtcdCutOff) return;
  const { after, says = '' }: Ending = endings[call];
  await (after === 'never' ? aborted(signal) : host.clock.sleep(after, signal));
  throw new Refusal(status.UNKNOWN, `${says.replace('ID', String(memberId))}etcdserver: no leader`);
}
