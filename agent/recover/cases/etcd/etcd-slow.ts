import { blocked, done, type Step, todo } from '../../../../core/plan/step.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../../core/values/millis.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../../rack/machines/matching/ensure-machine.ts';
import { runProposal } from '../../../../rack/run/operate.ts';
import { proposeSteps } from '../../../../rack/run/propose-steps.ts';
import { forfeitEtcdLeadership } from '../../../disruption/forfeit-leadership.ts';
import { etcdLeader } from '../../../upgrade/talos/etcd-leader.ts';
import type { RecoveryCase } from '../../recovery-case.ts';
import { manualRecovery } from '../manual-recovery.ts';
import { perMachineCase } from '../per-machine-case.ts';

/** One or two slow syncs can be caused by a defragmentation or by unpacking an image. */
const slowSyncThreshold = 3;

/**
 * A member's disk is too slow. If that member leads, every write waits for it, so leadership is moved. The disk itself
 * is left to the operator.
 */
export const etcdSlow: RecoveryCase = perMachineCase({
  kind: 'etcd-slow',
  seenBy({ name }, { slowSyncs }) {
    const waits = slowSyncs?.get(name) ?? [];
    return waits.length < slowSyncThreshold
      ? undefined
      : `${waits.length} slow fdatasync calls in 10 minutes, the last taking ${waits.at(-1) ?? ''}`;
  },
  says: 'has a disk that is too slow for etcd',
  async recover(rack, { machine = '', says }, { approval }, { slowSyncs = new Map<string, readonly string[]>() }) {
    const slow = [...slowSyncs].filter(([, waits]) => waits.length >= slowSyncThreshold).map(([name]) => name);
    const leader = (await etcdLeader(rack)) ?? '';
    const remedy = `Move other writers off the system disk of ${slow.join(', ')}, or replace the disk: rackwright describe machine ${machine} identifies it`;
    if (!slow.includes(leader) || slow.length === slowSyncs.size) throw manualRecovery({ says, remedy });
    const entry = ensureMachine(rack.options.rackFile.spec, leader);
    const options = { machines: [entry], approval, done: `${leader} is no longer the etcd leader. ${remedy}` };
    return runProposal(rack, await proposeSteps(rack, [stepDown(entry, rack.cluster)], options));
  },
});

const stepDown = (entry: MachineSpec, { talos }: ClusterAccess): Step => ({
  id: `step-down/${entry.name}`,
  title: `Move etcd leadership away from ${entry.name}`,
  machine: entry.name,
  after: [],
  timeout: minutes(2),
  async check(_past, signal) {
    const { leader, memberId } = await talos(entry, (client) => client.etcdStatus({ signal }));
    if (leader === undefined) return blocked('has no leader');
    return leader === memberId ? todo('is the leader') : done;
  },
  apply: (_found, signal) => talos(entry, (client) => forfeitEtcdLeadership(client, signal)),
});
