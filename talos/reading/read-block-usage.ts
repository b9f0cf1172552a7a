import type { z } from 'zod';
import { defineFault } from '../../core/fault.ts';
import { resourceKinds as kinds, type TypedKind } from '../client/resources/resource-kinds.ts';
import { listTyped } from '../client/resources/typed-resources.ts';
import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';

export interface VolumeGroup {
  readonly name: string;
  /** Kernel names of its physical volumes. */
  readonly devices: readonly string[];
  readonly volumes: readonly { readonly name: string; readonly isInUse: boolean }[];
}

/** What uses the block devices of a node. All devices are given by kernel name. */
export interface BlockUsage {
  readonly disks: readonly {
    readonly name: string;
    readonly serial?: string | undefined;
    readonly wwid?: string | undefined;
  }[];
  /** Devices that are mounted or hold a Talos volume, with the reason. */
  readonly busy: ReadonlyMap<string, string>;
  /** `undefined` before Talos 1.14, which has no API for LVM and md. */
  readonly groups: readonly VolumeGroup[] | undefined;
}

const usageUnreadable = defineFault<{ what: string }>('talos/block-usage-unreadable', {
  kind: 'operator',
  title: ({ what }) => `Cannot tell which disks are in use: Talos reported an unexpected ${what}`,
  state: () => 'No disk was written.',
  remedy: () => 'Check that this release of Rackwright supports the Talos version of the node.',
});

const kernelName = (path: string): string => path.replace(/^\/dev\//, '');

/** Reads what a wipe must respect. A resource that cannot be parsed is a fault, since it may be the one that objects. */
export async function readBlockUsage(
  client: Pick<TalosClient, 'cosiList' | 'mountSources'>,
  options: CallOptions,
): Promise<BlockUsage> {
  const list = async <Spec extends z.ZodType>(kind: TypedKind<Spec>) => {
    const listed = await listTyped(client, kind, options);
    if (listed.kind === 'not-supported') return undefined;
    if (listed.unreadable.length > 0) throw usageUnreadable({ what: `${kind.type} ${listed.unreadable.join('; ')}` });
    return listed.resources;
  };
  const [mounts, disks = [], devices = [], volumes = [], physical, logical = []] = await Promise.all([
    client.mountSources(options),
    list(kinds.disks),
    list(kinds.blockDevices),
    list(kinds.volumeStatuses),
    list(kinds.lvmPhysicalVolumes),
    list(kinds.lvmLogicalVolumes),
  ]);
  // Talos rescans LVM only when a device changes, so `deviceOpen` can be older than a mount.
  const isInUse = ({ deviceOpen, dmPath, kernelMinor }: (typeof logical)[number]['spec']) =>
    deviceOpen !== '' ||
    mounts.some((source) => source === dmPath || source === `/dev/dm-${kernelMinor}`) ||
    devices.some(({ id, spec }) => id === `dm-${kernelMinor}` && spec.secondaries.length > 0);
  const members = physical && Map.groupBy(physical, ({ spec }) => spec.vgName);
  members?.delete('');
  return {
    disks: disks.map(({ id, spec: { serial, wwid } }) => ({ name: id, serial, wwid })),
    busy: new Map([
      ...mounts.map((source) => [kernelName(source), 'is mounted'] as const),
      ...volumes.flatMap(({ id, spec }) =>
        [spec.location, spec.parentLocation].flatMap((path) =>
          path === undefined ? [] : [[kernelName(path), `holds the Talos volume ${id}`] as const],
        ),
      ),
    ]),
    groups:
      members &&
      [...members].map(([name, own]) => ({
        name,
        devices: own.map(({ spec }) => kernelName(spec.device)),
        // Private volumes, such as the parts of a thin pool, are held open by LVM itself.
        volumes: logical
          .filter(({ spec }) => spec.vgName === name && !spec.role.startsWith('private'))
          .map(({ spec }) => ({ name: spec.name, isInUse: isInUse(spec) })),
      })),
  };
}
