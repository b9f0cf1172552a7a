import { status } from '@grpc/grpc-js';
import { EtcdMemberAlarm_AlarmType as AlarmType } from '../../talos/gen/machine/etcd_pb.ts';
import type { MachineService } from '../../talos/gen/machine/machine_pb.ts';
import { streamChunks } from '../api/calls/file-calls.ts';
import { requireControlPlane } from '../api/require-control-plane.ts';
import { Refusal, type TalosCall, type TalosHandlers } from '../api/talos-call.ts';
import type { TalosNode } from '../node/talos-node.ts';
import { pace } from '../time/pace.ts';
import { databaseBytes, takeSnapshot, usedBytes } from './etcd-snapshot.ts';
import { requireLeader } from './etcd-without-leader.ts';
import { connectEtcdCluster, connectLocalEtcd } from './reach-etcd.ts';

type EtcdHandlers = Pick<
  TalosHandlers<typeof MachineService>,
  | 'etcdMemberList'
  | 'etcdRemoveMemberByID'
  | 'etcdLeaveCluster'
  | 'etcdForfeitLeadership'
  | 'etcdStatus'
  | 'etcdSnapshot'
  | 'etcdRecover'
  | 'etcdAlarmList'
  | 'etcdAlarmDisarm'
  | 'etcdDefragment'
  | 'etcdDowngradeValidate'
  | 'etcdDowngradeEnable'
  | 'etcdDowngradeCancel'
>;

const startedMember = {
  ...{
    dbSize: BigInt(databaseBytes),
    dbSizeInUse: BigInt(usedBytes),
  },
  ...{ raftIndex: 29n, raftAppliedIndex: 29n },
};

/** The etcd calls of MachineService. Some go to the local member, others to any member of the cluster. */
export function etcdCalls(node: TalosNode): EtcdHandlers {
  const localMember = (what: string, { signal }: TalosCall) => {
    requireControlPlane(node, what);
    return connectLocalEtcd(node, signal);
  };
  const anyMember = (what: string, { signal }: TalosCall) => {
    requireControlPlane(node, what);
    return connectEtcdCluster(node, signal);
  };
  return {
    async etcdMemberList({ queryLocal }, call) {
      const what = 'member list';
      const cluster = queryLocal ? (await localMember(what, call)).cluster : await anyMember(what, call);
      await requireLeader(node, cluster, 'etcdMemberList', call.signal);
      const members = cluster.listed.map(({ id, hostname, address, isLearner, isNamed }) => ({
        id,
        hostname: isNamed ? hostname : '',
        peerUrls: [`https://${address}:2380`],
        clientUrls: isNamed ? [`https://${address}:2379`] : [],
        isLearner,
      }));
      return { messages: [{ members, legacyMembers: members.map(({ hostname }) => hostname) }] };
    },

    async etcdRemoveMemberByID({ memberId }, call) {
      const cluster = await anyMember('etcd remove member', call);
      cluster.noteRemoval(memberId);
      await requireLeader(node, cluster, 'etcdRemoveMemberByID', call.signal, memberId);
      const failed = `failed to remove member ${memberId}: etcdserver:`;
      const outcome = cluster.remove(memberId);
      if (outcome === 'absent') throw new Refusal(status.NOT_FOUND, `${failed} member not found`);
      if (outcome === 'no-quorum') {
        throw new Refusal(status.UNKNOWN, `failed to remove member: ${failed} ${notEnoughStarted}`);
      }
      return { messages: [{}] };
    },

    async etcdLeaveCluster(_, { signal }) {
      requireControlPlane(node, 'etcd leave');
      await leaveEtcd(node, signal);
      return { messages: [{}] };
    },

    async etcdForfeitLeadership(_, call) {
      const cluster = await anyMember('etcd forfeit leadership', call);
      await requireLeader(node, cluster, 'etcdForfeitLeadership', call.signal);
      if (cluster.members.size === 1) {
        throw new Refusal(status.UNKNOWN, 'failed to forfeit leadership: cannot forfeit leadership, only one member');
      }
      if (cluster.leader?.id !== node.etcdMemberId) return { messages: [{}] };
      const successor = cluster.transferLeadership();
      if (successor === undefined) throw new Refusal(status.UNKNOWN, 'failed to forfeit leadership: no other can lead');
      return { messages: [{ member: successor.hostname }] };
    },

    async etcdStatus(_, call) {
      const { cluster, member } = await localMember('etcd status', call);
      const leader = node.isEtcdCutOff ? undefined : cluster.leader;
      const memberStatus = {
        ...startedMember,
        protocolVersion: member.minor === 7 ? '3.7.1' : '3.6.17',
        storageVersion: cluster.storageVersion,
        leader: leader?.id ?? 0n,
        raftTerm: cluster.term,
        isLearner: member.isLearner,
        memberId: member.id,
        errors: [
          ...(leader === undefined ? ['etcdserver: no leader'] : []),
          ...cluster.alarms.map(({ memberId, alarm }) => `memberID:${memberId} alarm:${alarm} `),
        ],
      };
      return { messages: [{ memberStatus }] };
    },

    async *etcdSnapshot(_, call) {
      yield* streamChunks(takeSnapshot((await localMember('etcd snapshot', call)).cluster));
    },

    async etcdRecover(requests) {
      requireControlPlane(node, 'etcd recover');
      const install = node.systemDisk?.install;
      if (install === undefined || node.services.get('cri')?.state !== 'Running') {
        throw new Refusal(status.FAILED_PRECONDITION, 'etcd data directory is not mounted');
      }
      const received = [];
      for await (const { bytes } of requests) received.push(bytes);
      install.snapshot = Buffer.concat(received);
      return { messages: [{}] };
    },

    async etcdAlarmList(_, call) {
      const { cluster } = await localMember('etcd alarm list', call);
      await requireLeader(node, cluster, 'etcdAlarmList', call.signal);
      return { messages: [{ memberAlarms: alarmsOf(cluster.alarms) }] };
    },

    async etcdAlarmDisarm(_, call) {
      const { cluster } = await localMember('etcd alarm list', call);
      await requireLeader(node, cluster, 'etcdAlarmDisarm', call.signal);
      // Talos passes no member ID, which disarms the alarms of all members.
      return { messages: [{ memberAlarms: alarmsOf(cluster.alarms.splice(0)) }] };
    },

    async etcdDefragment(_, call) {
      await localMember('etcd defragment', call);
      return { messages: [{}] };
    },

    async etcdDowngradeValidate({ version }, call) {
      await localMember('etcd downgrade', call);
      return downgradeTo(version);
    },

    async etcdDowngradeEnable({ version }, call) {
      await localMember('etcd downgrade', call);
      return downgradeTo(version);
    },

    async etcdDowngradeCancel(_, call) {
      await localMember('etcd downgrade', call);
      throw new Refusal(status.UNKNOWN, 'etcdserver: no inflight downgrade job');
    },
  };
}

function downgradeTo(version: string) {
  if (version !== '3.5') throw new Refusal(status.UNKNOWN, 'etcdserver: invalid downgrade target version');
  return { messages: [{ clusterDowngrade: { clusterVersion: '3.6.0' } }] };
}

const notEnoughStarted = 're-configuration failed due to not enough started members';

/** The first step of a graceful reset. A node without etcd data skips it. */
export async function leaveEtcdIfMember(node: TalosNode, signal: AbortSignal): Promise<void> {
  if (node.systemDisk?.install?.etcd !== undefined) await leaveEtcd(node, signal);
}

/** Removes the member, stops etcd and deletes its data. Throws if the remaining members would have no quorum. */
async function leaveEtcd(node: TalosNode, signal: AbortSignal): Promise<void> {
  const cluster = await connectEtcdCluster(node, signal);
  const id = node.etcdMemberId ?? 0n;
  cluster.noteRemoval(id);
  await requireLeader(node, cluster, 'etcdLeaveCluster', signal, id);
  if (cluster.remove(id) !== 'removed') {
    throw new Refusal(
      status.UNKNOWN,
      `failed to leave cluster: failed to remove member ${id}: etcdserver: ${notEnoughStarted}`,
    );
  }
  await node.host.clock.sleep(pace.leaveEtcd, signal);
  const install = node.systemDisk?.install;
  if (install !== undefined) install.etcd = undefined;
  node.setService('etcd', 'Finished', 'Service finished successfully', false);
  node.change({ etcdMemberId: undefined });
}

const alarmsOf = (alarms: readonly { memberId: bigint; alarm: 'NOSPACE' | 'CORRUPT' }[]) =>
  alarms.map(({ memberId, alarm }) => ({ memberId, alarm: AlarmType[alarm] }));
