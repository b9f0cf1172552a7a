import type { SimDisk } from '../disk/sim-disk.ts';
import type { NodeView } from '../node/talos-host.ts';
import { type NodeResource, resource } from './node-resource.ts';

interface Volume {
  readonly id: string;
  /** `undefined`: the partition was wiped while Talos was using it. */
  readonly on: { readonly disk: SimDisk; readonly partition: number } | undefined;
}

/** The system volumes that Talos is using. META stays in use until the reboot, even if its disk was wiped. */
export function readyVolumes({ host, isConfigured, meta }: NodeView): readonly Volume[] {
  const held = [...(isConfigured ? ['EPHEMERAL'] : []), ...(meta === undefined ? [] : ['META']), 'STATE'];
  const system = host.disks.find(({ install }) => install !== undefined);
  return held.flatMap((id): Volume[] => {
    // Talos locates a volume by its partition label. EPHEMERAL may be on any disk.
    const candidates = id === 'EPHEMERAL' && system !== undefined ? [system, ...host.disks] : [system];
    const disk = candidates.find((one) => one?.signatures.some(({ partitionLabel }) => partitionLabel === id));
    const partition = disk?.signatures.find(({ partitionLabel }) => partitionLabel === id)?.partition;
    if (disk !== undefined && partition !== undefined) return [{ id, on: { disk, partition } }];
    return id === 'META' ? [{ id, on: undefined }] : [];
  });
}

/** VolumeStatuses for META and STATE, and for EPHEMERAL once the node is configured. */
export function volumeResources(node: NodeView): readonly NodeResource[] {
  const ready = readyVolumes(node);
  return [...(node.isConfigured ? ['EPHEMERAL'] : []), 'META', 'STATE'].map((id) => {
    const volume = ready.find((one) => one.id === id);
    const { on } = volume ?? {};
    const place =
      on === undefined
        ? {}
        : { location: `/dev/${on.disk.partitionName(on.partition)}`, parentLocation: on.disk.hardware.path };
    return resource('runtime', 'VolumeStatuses.block.talos.dev', id, {
      phase: volume === undefined ? 'missing' : 'ready',
      type: 'partition',
      ...place,
    });
  });
}
