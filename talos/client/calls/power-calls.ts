import { minutes } from '../../../core/values/millis.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import {
  RebootRequest_Mode as RebootMode,
  UpgradeRequest_RebootMode as UpgradeRebootMode,
  ResetRequest_WipeMode as WipeMode,
} from '../../gen/machine/power_pb.ts';
import type { CallOptions } from '../../wire/call-deadline.ts';
import { callUnary } from '../../wire/grpc-call.ts';
import type { GrpcChannel } from '../../wire/grpc-channel.ts';

export interface ResetRequest {
  /** Cordon, drain and leave etcd first. Without this, a control plane leaves a dead etcd member behind. */
  readonly graceful: boolean;
  /** Reboot after the reset instead of powering off. */
  readonly reboot: boolean;
  readonly wipe: keyof typeof WipeMode;
  /** Partition labels, such as EPHEMERAL. Defaults to the whole system disk. Not valid with USER_DISKS. */
  readonly partitions?: readonly string[];
  /** Device paths, such as /dev/sdb. Not valid with SYSTEM_DISK. */
  readonly userDisks?: readonly string[];
}

export interface UpgradeRequest {
  /** The installer image, with the same schematic as the running version. */
  readonly image: string;
  /** Stage the upgrade for the next boot, before services start. */
  readonly stage?: boolean;
  /** Skips the etcd health checks that Talos runs. */
  readonly force?: boolean;
  readonly reboot?: keyof typeof UpgradeRebootMode;
}

/**
 * Calls that take a machine down. Each resolves, with an actor ID, once the machine has accepted the request. If
 * another action holds the machine's lock, only a `sequence` event with that actor ID and code LOCKED reports it.
 */
export interface PowerCalls {
  /** FORCE (Talos 1.12 and later) skips all cleanup. */
  reboot(mode?: keyof typeof RebootMode, options?: CallOptions): Promise<string>;
  shutdown(request?: { withoutDrain?: boolean }, options?: CallOptions): Promise<string>;
  reset(request: ResetRequest, options?: CallOptions): Promise<string>;
  /** Reboots into the boot entry from before the last upgrade. A second rollback switches back again. */
  rollback(options?: CallOptions): Promise<void>;
  /**
   * The legacy upgrade API, for Talos before 1.13: pulls, checks etcd, drains, installs and reboots. The response takes
   * minutes; times out after 15.
   */
  upgrade(request: UpgradeRequest, options?: CallOptions): Promise<string>;
}

export function powerCalls(channel: GrpcChannel): PowerCalls {
  const machine = MachineService.method;
  const actorIn = ({ messages }: { messages: readonly { actorId: string }[] }): string => messages[0]?.actorId ?? '';
  return {
    async reboot(mode = 'DEFAULT', options) {
      return actorIn(await callUnary(channel, machine.reboot, { mode: RebootMode[mode] }, options));
    },
    async shutdown({ withoutDrain = false } = {}, options) {
      return actorIn(await callUnary(channel, machine.shutdown, { force: withoutDrain }, options));
    },
    async reset({ graceful, reboot, wipe, partitions = [], userDisks = [] }, options) {
      const request = {
        graceful,
        reboot,
        mode: WipeMode[wipe],
        systemPartitionsToWipe: partitions.map((label) => ({ label, wipe: true })),
        userDisksToWipe: [...userDisks],
      };
      return actorIn(await callUnary(channel, machine.reset, request, options));
    },
    async rollback(options) {
      await callUnary(channel, machine.rollback, {}, options);
    },
    async upgrade({ image, stage = false, force = false, reboot = 'DEFAULT' }, options) {
      const request = { image, stage, force, rebootMode: UpgradeRebootMode[reboot] };
      return actorIn(await callUnary(channel, machine.upgrade, request, { deadline: minutes(15), ...options }));
    },
  };
}
