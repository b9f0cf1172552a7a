import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { usesVirtualMedia } from '../../../core/rack-spec/virtual-media.ts';
import { readEtcdMembership } from '../../../rack/access/etcd-state.ts';
import { isEtcdUnreachable, removeMember } from '../../../rack/access/remove-member.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { type DiskId, systemIdOf } from '../../../rack/machines/matching/resolve-disk.ts';
import { asMediaMachine, attachForReboot } from '../../../rack/power/media-steps.ts';
import { requirePowerControl } from '../../../rack/power/require-power-control.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { readSystemVolumes } from '../../../talos/index.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { backupDeps } from '../../etcd/backup/backup-deps.ts';
import { runsOvn } from './leave-ovn.ts';
import { otherWipedDisks } from './other-wiped-disks.ts';
import { replicasGate } from './replicas-gate.ts';
import type { ResetDeps } from './reset-plan.ts';

/** Builds the dependencies of a reset from the rack. `approved` and `approvedOthers` are the disks shown to the operator. */
export function resetDeps(
  rack: OpenRack,
  entry: MachineSpec,
  {
    isKubeReachable,
    isRunning,
    approved,
    approvedOthers = [],
  }: {
    readonly isKubeReachable: boolean;
    readonly isRunning: boolean;
    readonly approved: DiskId | undefined;
    readonly approvedOthers?: readonly DiskId[];
  },
  policy: Pick<DisruptionPolicy, 'offlineBecause'> = { offlineBecause: undefined },
): ResetDeps {
  const { memory, watch, cluster, claim, options } = rack;
  const { name } = entry;
  const { spec } = options.rackFile;
  const { talos, etcdCluster, kube } = cluster;
  const others = spec.machines.filter((one) => one.role === 'controlplane' && one.name !== name);
  const find = machineFinder({ spec, ...watch });
  return {
    entry,
    spec,
    journal: rack.journal,
    kube: isKubeReachable ? kube : undefined,
    isRunning,
    hasOvn: runsOvn(entry, spec),
    claim,
    copies: replicasGate(entry, { find, kube, clock: rack.ports.clock, otherDisks: approvedOthers }, policy),
    backup: backupDeps(rack),
    etcd: {
      async own(signal) {
        const { mode, address } = await find(entry, signal);
        if (mode === 'maintenance') return { kind: 'none' };
        return talos({ ...entry, address }, (client) => readEtcdMembership(client, signal));
      },
      // Query the other control planes first, because a machine's view is stale once it has left. Include the machine
      // only if they list no members.
      async queryEtcd(signal) {
        const answer = await etcdCluster(others, signal);
        return answer.members.length === 0 ? etcdCluster([...others, entry], signal) : answer;
      },
      async leave({ id, isHealthy }, signal) {
        const byOthers = () => removeMember(id, { by: others, talos, signal });
        if (!isHealthy) return byOthers();
        return talos(entry, async (client) => {
          await client.etcdForfeitLeadership({ signal });
          await client.etcdLeave({ signal });
        }).catch((thrown: unknown) => {
          // A machine that booted while Kubernetes was down cannot find the other members, but they may still know it.
          if (signal.aborted || !isEtcdUnreachable(faultFrom(thrown))) throw thrown;
          return byOthers();
        });
      },
    },
    machine: {
      find,
      approved,
      approvedOthers,
      async readOthers(observation, signal) {
        const { address } = observation;
        const volumes = await talos({ ...entry, address }, (client) => readSystemVolumes(client, { signal }));
        return otherWipedDisks(name, observation, volumes);
      },
      async forget() {
        const withMedia =
          usesVirtualMedia(spec, entry) &&
          asMediaMachine(rack, entry, requirePowerControl(entry, await rack.power(entry)));
        if (withMedia) await attachForReboot(rack, withMedia, options.stop);
        await memory.forgetInstall(name, `${name} is reset`);
      },
      async reset({ address, disks }, signal) {
        for (const id of approved === undefined ? [] : [approved, ...approvedOthers]) {
          const disk = disks.find((one) => systemIdOf(one, disks) === id);
          if (disk !== undefined) await memory.recordDiskLayout(name, disk, id);
        }
        // Not graceful: the drain and etcd removal are already done, and Talos would wait for a member that has left.
        const wipe = { graceful: false, reboot: true, wipe: 'SYSTEM_DISK' as const };
        await talos({ ...entry, address }, (client) => client.reset(wipe, { signal }));
      },
    },
  };
}
