import { status } from '@grpc/grpc-js';
import type { MachineService } from '../../../talos/gen/machine/machine_pb.ts';
import {
  RebootRequest_Mode as RebootMode,
  type ResetRequest,
  UpgradeRequest_RebootMode as UpgradeRebootMode,
  ResetRequest_WipeMode as WipeMode,
} from '../../../talos/gen/machine/power_pb.ts';
import { installUpgrade } from '../../disk/sim-disk.ts';
import { leaveEtcdIfMember } from '../../etcd/etcd-calls.ts';
import { connectEtcdCluster } from '../../etcd/reach-etcd.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import { readyVolumes } from '../../resources/volume-resources.ts';
import { schematicOf, versionOf } from '../image-store.ts';
import { Refusal, type TalosHandlers } from '../talos-call.ts';

type PowerHandlers = Pick<
  TalosHandlers<typeof MachineService>,
  'reboot' | 'shutdown' | 'reset' | 'rollback' | 'upgrade'
>;

/**
 * Calls that take the node down. The reply precedes the action and does not reveal whether another sequence is already
 * running.
 */
export function powerCalls(node: TalosNode): PowerHandlers {
  const installed = () => {
    const install = node.systemDisk?.install;
    if (install === undefined) throw new Refusal(status.FAILED_PRECONDITION, 'Talos is not installed');
    return install;
  };
  return {
    reboot({ mode }, call) {
      const actorId = node.events.newActor();
      const end = mode === RebootMode.POWERCYCLE ? 'reset' : 'kexec';
      call.afterReply(() => node.act({ sequence: 'reboot', actorId, stage: 'rebooting', end }));
      return { messages: [{ actorId }] };
    },

    shutdown(_, call) {
      const actorId = node.events.newActor();
      call.afterReply(() => node.act({ sequence: 'shutdown', actorId, stage: 'shutting down', end: 'off' }));
      return { messages: [{ actorId }] };
    },

    reset(request, call) {
      const actorId = node.events.newActor();
      const finish = planWipe(node, request);
      const labels = request.systemPartitionsToWipe.map(({ label }) => label);
      const keepsBootLoader = labels.length > 0 && !labels.includes('EFI') && !labels.includes('BOOT');
      const end = !request.reboot ? 'off' : keepsBootLoader || request.mode === WipeMode.USER_DISKS ? 'kexec' : 'reset';
      const leaves = request.graceful && node.config?.type === 'controlplane';
      call.afterReply(() =>
        node.act({
          ...{ sequence: 'reset', actorId, stage: 'resetting', finish, end },
          ...(leaves ? { prepare: (power: AbortSignal) => leaveEtcdIfMember(node, power) } : {}),
        }),
      );
      return { messages: [{ actorId }] };
    },

    rollback(_, call) {
      const install = installed();
      if (install.boot.files.size < 2) {
        const isGrub = node.host.machine.bootLoader === 'grub';
        throw new Refusal(
          status.UNKNOWN,
          isGrub ? 'cannot rollback to "", label does not exist' : 'previous UKI not found',
        );
      }
      install.boot.rollBack();
      // A rollback has no actor ID, neither in its events nor in its reply.
      call.afterReply(() => node.act({ sequence: 'reboot', actorId: '', stage: 'rebooting', end: 'kexec' }));
      return { messages: [{}] };
    },

    /** Replies once the image is pulled and etcd can tolerate the loss of this node. */
    async upgrade({ image, stage, force, preserve, rebootMode }, call) {
      const install = installed();
      const version = versionOf(image);
      if (version === undefined) throw new Refusal(status.UNKNOWN, `failed to pull ${image}: not found`);
      if (node.config?.type === 'controlplane' && !force && !preserve) await validateEtcdForUpgrade(node, call.signal);
      const fails = node.host.strikes('upgrade-fails');
      const actorId = node.events.newActor();
      const end = rebootMode === UpgradeRebootMode.POWERCYCLE ? 'reset' : 'kexec';
      const change = () => {
        if (stage) install.staged = [version, schematicOf(image)];
        else installUpgrade(install, version, schematicOf(image));
      };
      call.afterReply(() =>
        node.act({
          ...{ sequence: 'upgrade', actorId, stage: 'upgrading', end },
          prepare() {
            if (fails) throw new Error('installer failed: exit status 1');
          },
          finish: change,
        }),
      );
      return { messages: [{ ack: 'Upgrade request received', actorId }] };
    },
  };
}

/** Refuses the upgrade if etcd has exactly two members, or if any member is down or a learner. */
async function validateEtcdForUpgrade(node: TalosNode, signal: AbortSignal): Promise<void> {
  const refuse = (why: string) => new Refusal(status.UNKNOWN, `error validating etcd for upgrade: ${why}`);
  const members = (await connectEtcdCluster(node, signal)).listed;
  if (members.length === 2) {
    throw refuse('etcd member count(2) is insufficient to maintain quorum if upgrade commences');
  }
  const down = members.find(({ isUp, isLearner }) => !isUp || isLearner);
  if (down === undefined) return;
  const name = down.id.toString(16).padStart(16, '0');
  throw refuse(`etcd member ${name} is not healthy; all members must be healthy to perform an upgrade`);
}

/** Returns the wipe that a reset performs after all services have stopped. Throws for an invalid request. */
function planWipe(node: TalosNode, request: ResetRequest): () => void {
  const { mode, systemPartitionsToWipe, userDisksToWipe } = request;
  const labels = systemPartitionsToWipe.filter(({ wipe }) => wipe).map(({ label }) => label);
  const { systemDisk, host } = node;
  if (mode === WipeMode.SYSTEM_DISK && userDisksToWipe.length > 0) {
    throw new Refusal(status.UNKNOWN, "reset failed: wipe mode SYSTEM_DISK doesn't support user disks");
  }
  if (mode === WipeMode.USER_DISKS && systemPartitionsToWipe.length > 0) {
    throw new Refusal(status.UNKNOWN, "reset failed: wipe mode USER_DISKS doesn't support system partitions");
  }
  const userDisks = userDisksToWipe.map((path) => {
    const disk = host.disks.find(({ hardware }) => hardware.path === path);
    if (disk === undefined) throw new Refusal(status.UNKNOWN, `reset failed: ${path} not found`);
    if (disk === systemDisk) throw new Refusal(status.UNKNOWN, `reset failed: ${path} is the system disk`);
    return disk;
  });
  const known = systemDisk?.signatures.map(({ partitionLabel }) => partitionLabel) ?? [];
  const unknown = labels.find((label) => !known.includes(label));
  if (unknown !== undefined) throw new Refusal(status.UNKNOWN, `reset failed: no partition ${unknown}`);
  // Talos wipes the whole of every disk that holds a system volume, whatever else is on it.
  const systemDisks = [systemDisk, ...readyVolumes(node).map(({ on }) => on?.disk)];
  return () => {
    for (const disk of userDisks) disk.erase();
    if (mode === WipeMode.USER_DISKS) return;
    if (systemPartitionsToWipe.length === 0) for (const disk of systemDisks) disk?.erase();
    else for (const label of labels) systemDisk?.erasePartition(label);
  };
}
