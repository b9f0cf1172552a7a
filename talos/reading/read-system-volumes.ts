import { resourceKinds } from '../client/resources/resource-kinds.ts';
import { listPresent } from '../client/resources/typed-resources.ts';
import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';
import { talosNotSupported } from '../wire/talos-faults.ts';

/** The volumes whose devices a reset wipes along with the install disk. The last four exist since Talos 1.14. */
const systemVolumeIds: ReadonlySet<string> = new Set(['STATE', 'EPHEMERAL', 'ETCD', 'KUBELET', 'CRI', 'LOG']);

export interface SystemVolume {
  readonly id: string;
  /** Path of the whole device that holds the volume. */
  readonly device: string;
}

/**
 * Lists the system volumes that have a device. A reset without a partition list wipes each of these devices entirely
 * (see `GetSystemDiskPaths` in Talos).
 */
export async function readSystemVolumes(
  client: Pick<TalosClient, 'at' | 'cosiList'>,
  options: CallOptions = {},
): Promise<readonly SystemVolume[]> {
  const { volumeStatuses } = resourceKinds;
  const volumes = await listPresent(client, volumeStatuses, options);
  if (volumes === undefined) throw talosNotSupported({ at: client.at, call: 'List', reason: volumeStatuses.type });
  return volumes.flatMap(({ id, spec }) => {
    const device = spec.parentLocation ?? spec.location;
    return systemVolumeIds.has(id) && device !== undefined ? [{ id, device }] : [];
  });
}
