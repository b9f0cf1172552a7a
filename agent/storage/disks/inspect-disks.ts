import { internalAddresses, type NodeDisks, readNodeDisks } from '../../../cluster/index.ts';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { Rack } from '../../../core/machines/rack.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { DiskObservation } from './data-disks.ts';

export interface MachineDiskObservation extends DiskObservation {
  /** `undefined` when the cluster has no LINSTOR. */
  readonly linstor: NodeDisks | undefined;
}

/** Returns a function that reads a machine's current disks from Talos, Kubernetes and LINSTOR. */
export function diskInspector({
  cluster,
  options,
  watch,
}: Pick<OpenRack, 'cluster' | 'options' | 'watch'>): (
  entry: MachineSpec,
  signal: AbortSignal,
) => Promise<MachineDiskObservation> {
  const find = machineFinder({ spec: options.rackFile.spec, ...watch });
  return async (entry, signal) => {
    const [talos, [linstor, node]] = await Promise.all([
      find(entry, signal),
      cluster.kube((client) =>
        Promise.all([
          readNodeDisks(client, entry.name, signal),
          client.get('v1', 'Node', entry.name, undefined, signal),
        ]),
      ),
    ]);
    const nodeAddresses = node === undefined ? [] : internalAddresses(node);
    return { talos, linstor, nodeAddresses, elsewhere: wwidsOfOtherMachines(talos, watch.rack()) };
  };
}

/**
 * Lists the WWIDs that other machines report. A disk in a shelf or SAN may be attached to several machines and look
 * empty to each.
 */
function wwidsOfOtherMachines({ links }: TalosObservation, { machines }: Rack): ReadonlySet<string> {
  const own = links.map(({ mac }) => mac);
  const others = [...machines.values()].filter(({ macs }) => !macs.some((mac) => own.includes(mac)));
  return new Set(others.flatMap(({ talos }) => talos?.disks ?? []).flatMap(({ wwid }) => wwid ?? []));
}
