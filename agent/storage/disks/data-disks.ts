import type { Disk, TalosObservation } from '../../../core/machines/machine.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { renderDiskSelector } from '../../../rack/machines/explain-disk-mismatch.ts';
import { type DiskId, idOf, storageDisks } from '../../../rack/machines/matching/resolve-disk.ts';

export interface DiskObservation {
  readonly talos: TalosObservation;
  /**
   * Addresses of the Kubernetes Node with this machine's name. They confirm its identity, because other components know
   * nodes only by name.
   */
  readonly nodeAddresses: readonly string[];
  /** WWIDs of the disks that other machines currently report. */
  readonly elsewhere: ReadonlySet<string>;
}

export interface DataDisk {
  readonly disk: Disk;
  readonly id: DiskId;
}

export type DataDisks =
  /** Not known yet; a later read may tell. */
  | { readonly kind: 'unclear'; readonly reason: string }
  /** `disks` are safe to write, contents aside. `reasons` explains why other selected disks are not. */
  | { readonly kind: 'known'; readonly disks: readonly DataDisk[]; readonly reasons: readonly string[] };

/** Resolves the `storage` selectors of a machine to uniquely identified disks. */
export function resolveDataDisks({ name, storage = [] }: MachineSpec, observation: DiskObservation): DataDisks {
  const { talos, nodeAddresses } = observation;
  if (talos.mode !== 'configured' || talos.systemDisk === undefined)
    return { kind: 'unclear', reason: 'has not reported its system disk' };
  const own = talos.addresses.map(({ cidr }) => cidr.split('/')[0]);
  if (!nodeAddresses.some((address) => own.includes(address)))
    return {
      kind: 'unclear',
      reason: `Node ${name} has ${nodeAddresses.join(', ') || 'no address'} in Kubernetes, which does not match this machine`,
    };
  // A device without a transport is virtual: it is built on other disks or on volumes.
  const physical = talos.disks.filter(({ transport }) => transport !== undefined);
  const named = storageDisks(storage, physical);
  const unprobed = named.find(({ isUnprobed }) => isUnprobed === true);
  if (unprobed !== undefined) return { kind: 'unclear', reason: `Talos has not probed ${unprobed.path} yet` };
  const disks: DataDisk[] = [];
  const reasons = [
    ...(storage.length === 0 ? ['the rack file selects no data disks'] : []),
    ...storage
      .filter((selector) => storageDisks([selector], physical).length === 0)
      .map((selector) => `no disk matches the storage selector (${renderDiskSelector(selector)})`),
  ];
  for (const disk of named) {
    const id = idOf(disk, talos.disks);
    const why = writeBlockers.map((obstacle) => obstacle(disk, observation)).find((one) => one !== undefined);
    if (id !== undefined && why === undefined) disks.push({ disk, id });
    else {
      const noIdReason = 'has no unique serial or WWID, so it cannot be identified';
      reasons.push(`${disk.path} (${id ?? 'no ID'}) ${why ?? noIdReason}`);
    }
  }
  return { kind: 'known', disks, reasons };
}

/** Conditions under which a disk must never be written. The first match is reported. */
const writeBlockers: readonly ((disk: Disk, observation: DiskObservation) => string | undefined)[] = [
  ({ name }, { talos: { disks, systemDisk } }) =>
    name === systemDisk || disks.some((one) => one.name === systemDisk && one.array?.members.includes(name))
      ? 'is the Talos system disk'
      : undefined,
  ({ transport = '' }) =>
    ['usb', 'mmc', 'iscsi'].includes(transport) ? `is attached by ${transport} and may be disconnected` : undefined,
  ({ wwid = '' }, { elsewhere }) =>
    elsewhere.has(wwid) ? 'is also attached to another machine; both would write to it' : undefined,
  ({ readOnly }) => (readOnly ? 'is read-only' : undefined),
];
