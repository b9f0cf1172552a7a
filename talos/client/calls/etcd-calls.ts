import { minutes, seconds } from '../../../core/values/millis.ts';
import { EtcdMemberAlarm_AlarmType as AlarmType, type EtcdMemberAlarm } from '../../gen/machine/etcd_pb.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import { callClientStream, callUnary, ensureUnary } from '../../wire/grpc-call.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';
import { openServerStream } from '../../wire/grpc-stream.ts';
import { talosInvalidResponse } from '../../wire/talos-faults.ts';
import { enumName } from '../resources/enum-name.ts';

export interface EtcdMember {
  /** Uses all 64 bits. */
  readonly id: bigint;
  readonly hostname: string;
  readonly peerUrls: readonly string[];
  readonly clientUrls: readonly string[];
  /** A learner replicates data but does not vote. */
  readonly isLearner: boolean;
}

export interface EtcdStatus {
  readonly memberId: bigint;
  /** `undefined` if there is no leader. */
  readonly leader?: bigint;
  readonly isLearner: boolean;
  readonly sizeBytes: bigint;
  readonly sizeInUseBytes: bigint;
  readonly raftTerm: bigint;
  readonly raftIndex: bigint;
  readonly raftAppliedIndex: bigint;
  readonly version: string;
  readonly storageVersion: string;
  readonly errors: readonly string[];
}

export interface EtcdAlarm {
  readonly memberId: bigint;
  readonly alarm: keyof typeof AlarmType;
}

export interface BootstrapRequest {
  /** Bootstrap from the snapshot that `etcdRecover` uploaded. */
  readonly recover?: boolean;
  /** Needed if the snapshot is a copy of the database file, which has no trailing hash. */
  readonly skipHashCheck?: boolean;
}

/** etcd calls on one control plane. Other machines fail with `talos/not-supported`. */
export interface EtcdCalls {
  /**
   * Bootstraps a new etcd cluster and resolves once that has started. Throws `talos/already-exists` if the machine has
   * etcd data from any cluster.
   */
  bootstrap(options?: CallOptions & BootstrapRequest): Promise<void>;
  /** With `local`, returns this member's own view without querying the cluster. */
  etcdMembers(options?: CallOptions & { local?: boolean }): Promise<readonly EtcdMember[]>;
  etcdStatus(options?: CallOptions): Promise<EtcdStatus>;
  /** Removes a member whose machine is gone. Also succeeds if it was already removed. */
  etcdRemoveMember(id: bigint, options?: CallOptions): Promise<void>;
  /** Makes a live member leave the cluster, stop etcd and delete its data. Times out after 5 minutes. */
  etcdLeave(options?: CallOptions): Promise<void>;
  /** Returns the name of the new leader, or `undefined` if this member was not the leader. */
  etcdForfeitLeadership(options?: CallOptions): Promise<string | undefined>;
  etcdAlarms(options?: CallOptions): Promise<readonly EtcdAlarm[]>;
  /** Returns the alarms that were disarmed. */
  etcdDisarmAlarms(options?: CallOptions): Promise<readonly EtcdAlarm[]>;
  /** Blocks the member while it runs, so defragment one member at a time. Times out after 5 minutes. */
  etcdDefragment(options?: CallOptions): Promise<void>;
  /** Returns the resulting cluster version, such as `3.5`. */
  etcdDowngrade(
    request: { step: 'validate' | 'enable'; version: string } | { step: 'cancel' },
    options?: CallOptions,
  ): Promise<string>;
  /** Streams a snapshot in chunks. It is complete only if the iteration ends without a fault. */
  etcdSnapshot(options?: CallOptions): AsyncGenerator<Uint8Array, void, undefined>;
  /** Uploads a snapshot to the machine that will be bootstrapped from it. */
  etcdRecover(snapshot: AsyncIterable<Uint8Array>, options?: CallOptions): Promise<void>;
}

/** etcd takes 14 s to report that it has no leader. */
const noLeaderDeadline = { deadline: seconds(20) };

export function etcdCalls(channel: GrpcChannel): EtcdCalls {
  const { at } = channel;
  const machine = MachineService.method;
  const alarmsIn = (messages: readonly { memberAlarms: EtcdMemberAlarm[] }[], call: string): EtcdAlarm[] =>
    messages.flatMap(({ memberAlarms }) =>
      memberAlarms.map(({ memberId, alarm }) => ({ memberId, alarm: enumName(AlarmType, alarm, { at, call }) })),
    );
  return {
    async bootstrap({ recover = false, skipHashCheck = false, ...options } = {}) {
      const request = { recoverEtcd: recover, recoverSkipHashCheck: skipHashCheck };
      await callUnary(channel, machine.bootstrap, request, options);
    },
    async etcdMembers({ local = false, ...options } = {}) {
      const { messages } = await callUnary(
        channel,
        machine.etcdMemberList,
        { queryLocal: local },
        { ...(local ? noLeaderDeadline : {}), ...options },
      );
      return messages.flatMap(({ members }) =>
        members.map(({ id, hostname, peerUrls, clientUrls, isLearner }) => ({
          id,
          hostname,
          peerUrls,
          clientUrls,
          isLearner,
        })),
      );
    },
    async etcdStatus(options) {
      const { messages } = await callUnary(channel, machine.etcdStatus, {}, options);
      const status = messages[0]?.memberStatus;
      if (status === undefined) throw talosInvalidResponse({ at, call: 'EtcdStatus', reason: 'the response is empty' });
      return {
        memberId: status.memberId,
        ...(status.leader === 0n ? {} : { leader: status.leader }),
        isLearner: status.isLearner,
        sizeBytes: status.dbSize,
        sizeInUseBytes: status.dbSizeInUse,
        raftTerm: status.raftTerm,
        raftIndex: status.raftIndex,
        raftAppliedIndex: status.raftAppliedIndex,
        version: status.protocolVersion,
        storageVersion: status.storageVersion,
        errors: status.errors,
      };
    },
    async etcdRemoveMember(memberId, options) {
      await ensureUnary(channel, machine.etcdRemoveMemberByID, { memberId }, options);
    },
    async etcdLeave(options) {
      await callUnary(channel, machine.etcdLeaveCluster, {}, { deadline: minutes(5), ...options });
    },
    async etcdForfeitLeadership(options) {
      const { messages } = await callUnary(channel, machine.etcdForfeitLeadership, {}, options);
      return messages[0]?.member || undefined;
    },
    async etcdAlarms(options) {
      const { messages } = await callUnary(channel, machine.etcdAlarmList, {}, options);
      return alarmsIn(messages, 'EtcdAlarmList');
    },
    async etcdDisarmAlarms(options) {
      const { messages } = await callUnary(channel, machine.etcdAlarmDisarm, {}, options);
      return alarmsIn(messages, 'EtcdAlarmDisarm');
    },
    async etcdDefragment(options) {
      await callUnary(channel, machine.etcdDefragment, {}, { deadline: minutes(5), ...options });
    },
    async etcdDowngrade(request, options) {
      const send = () => {
        switch (request.step) {
          case 'validate':
            return callUnary(channel, machine.etcdDowngradeValidate, { version: request.version }, options);
          case 'enable':
            return callUnary(channel, machine.etcdDowngradeEnable, { version: request.version }, options);
          case 'cancel':
            return callUnary(channel, machine.etcdDowngradeCancel, {}, options);
        }
      };
      const { messages } = await send();
      return messages[0]?.clusterDowngrade?.clusterVersion ?? '';
    },
    async *etcdSnapshot(options) {
      for await (const { bytes } of openServerStream(channel, machine.etcdSnapshot, {}, options)) {
        if (bytes.length > 0) yield bytes;
      }
    },
    async etcdRecover(snapshot, options) {
      const pieces = async function* () {
        for await (const bytes of snapshot) yield { bytes };
      };
      await callClientStream(channel, machine.etcdRecover, pieces(), options);
    },
  };
}
