import type { Machine } from '../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { removeMember } from '../../../rack/access/remove-member.ts';
import { type Identity, matchesEntry, resolveMachine } from '../../../rack/machines/matching/resolve-machines.ts';
import { macsToHold } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { backupDeps } from '../../etcd/backup/backup-deps.ts';
import { runsOvn } from '../reset/leave-ovn.ts';
import type { Fence } from './fence.ts';
import { removalBlocked } from './removal-blocked.ts';
import type { RemoveDeadDeps } from './remove-dead-plan.ts';

/** Builds the dependencies for removing an unreachable machine from the rest of its cluster. */
export function removeDeadDeps(
  rack: OpenRack,
  entry: MachineSpec,
  { isKubeReachable, fence }: { readonly isKubeReachable: boolean; readonly fence?: Fence | undefined },
): RemoveDeadDeps {
  const { memory, watch, ports, cluster, claim, options } = rack;
  const { name } = entry;
  const { spec } = options.rackFile;
  const others = spec.machines.filter((one) => one.role === 'controlplane' && one.name !== name);
  const installed = () => memory.installOf(name).macs;
  // Match by the MAC addresses recorded at install: the rack file may already describe the replacement.
  const isIt = (identity: Identity) =>
    installed().length === 0 ? matchesEntry(entry, identity) : identity.macs.some((mac) => installed().includes(mac));
  const machines = (): readonly Machine[] => {
    if (installed().length > 0) return [...watch.rack().machines.values()].filter(isIt);
    const resolution = resolveMachine(entry, spec, watch.rack());
    return resolution.kind === 'found' ? [resolution.machine] : [];
  };
  return {
    entry,
    fence,
    silence: {
      addresses: () => [...new Set([entry.address, ...machines().flatMap(({ address }) => address ?? [])])],
      isIt,
      inspect: watch.inspect,
      kube: cluster.kube,
      isKubernetesDown: !isKubeReachable,
      clock: ports.clock,
    },
    backup: backupDeps(rack, [name]),
    removed: {
      isNoted: () =>
        !memory.installOf(name).wasStarted &&
        (entry.unread === true || memory.removedMachines().some((one) => one.name === name)),
      async note() {
        // Collect every known MAC address: those recorded at install (or else the rack file's), and those observed
        // since.
        const own = installed().length > 0 ? installed() : [entry.mac ?? ''];
        const macs = [...new Set([...own, ...machines().flatMap((one) => one.macs)])].filter((mac) => mac !== '');
        // The MAC addresses of a machine that was already dead at adoption cannot be known.
        if (macs.length === 0 && entry.unread) return memory.forgetInstall(name, `${name} was removed`);
        // Without a MAC address the machine could not be held if it returns.
        if (macs.length === 0)
          throw removalBlocked({
            name,
            why: `none of its MAC addresses is known; ${entry.isChosen ? 'add it to the rack file with its class, address and mac' : 'set mac in its rack file entry'}`,
          });
        await memory.recordRemoval(name, macsToHold(macs, memory.removedMachines()));
      },
    },
    etcd: {
      queryEtcd: (signal) => cluster.etcdCluster(others, signal),
      leave: ({ id }, signal) => removeMember(id, { by: others, talos: cluster.talos, signal }),
    },
    kube: isKubeReachable ? cluster.kube : undefined,
    hasOvn: runsOvn(entry, spec),
    claim,
  };
}
