import type { SourceLocation } from '../../core/fault.ts';
import type { Rack } from '../../core/machines/rack.ts';
import { blocked, done, type Plan, type Verdict } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { usesVirtualMedia } from '../../core/rack-spec/virtual-media.ts';
import { isRefused } from '../../core/values/is-refused.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { invalidRackFileFault } from '../file/rack-file-faults.ts';
import { explainDiskMismatch, renderDiskSelector } from '../machines/explain-disk-mismatch.ts';
import { addressesNearby } from '../machines/inventory/scan-subnets.ts';
import type { ReadFailure } from '../machines/inventory/watch-rack.ts';
import { leftoverInstall, powerCycleRequired } from '../machines/machine-faults.ts';
import { renderDisk, resolveDisk } from '../machines/matching/resolve-disk.ts';
import { resolveMachine } from '../machines/matching/resolve-machines.ts';
import { describeRemoval, type RemovedMachine } from '../memory/removed-machines.ts';

/** The default time to wait for machines to appear. */
export const discoveryTimeout: Millis = minutes(30);

export interface Discovery {
  readonly file: string;
  readonly spec: RackSpec;
  readonly place: (path: readonly PropertyKey[]) => SourceLocation;
  readonly rack: () => Rack;
  /** Why the last read of the Talos API at an address failed. */
  readonly lastFailure: (address: string) => ReadFailure | undefined;
  readonly wasInspected: (address: string) => boolean;
  /** Whether an install of this machine is unconfirmed. If so, the install step evaluates its disks. */
  readonly isInProgress: (name: string) => boolean;
  /** Finds a machine with any of these MAC addresses that was removed while unreachable. */
  readonly findRemoved?: (macs: readonly string[]) => RemovedMachine | undefined;
  readonly timeout: Millis;
}

/**
 * Waits until each rack file entry matches exactly one machine, with exactly one disk that matches its selector. Only
 * reads. An ambiguous selector is reported as a rack file error with its location.
 */
export function discoveryPlan(discovery: Discovery): Plan {
  const { file, spec, place, rack, timeout } = discovery;
  return spec.machines.map((entry, index) => ({
    id: `discover/${entry.name}`,
    title: `Discover ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout,
    check: async () => {
      const verdict = checkDiscovered(entry, { ...discovery, rack: rack() });
      if (typeof verdict !== 'string') return verdict;
      throw invalidRackFileFault(file, [{ place: place(['machines', index, 'disk']), message: verdict }]);
    },
  }));
}

/** Returns the verdict, or an error message about the entry's disk selector. */
function checkDiscovered(
  entry: MachineSpec,
  { spec, rack, lastFailure, wasInspected, isInProgress, findRemoved }: Omit<Discovery, 'rack'> & { rack: Rack },
): Verdict | string {
  const resolution = resolveMachine(entry, spec, rack);
  const { macs = [], talos: reading } = resolution.kind === 'found' ? resolution.machine : {};
  const removed =
    reading === undefined ? findRemoved?.([...macs, ...(entry.mac === undefined ? [] : [entry.mac])]) : undefined;
  if (removed !== undefined) return blocked(describeRemoval(removed));
  if (resolution.kind === 'absent') {
    // A host may respond at the address without identifying itself, such as a node of a cluster with other secrets.
    const failure = lastFailure(entry.address);
    if (failure !== undefined && failure.code !== 'talos/unreachable') return blocked(failure.message);
    // In a small subnet the scan would have found it; see `addressesNearby`.
    const isNearby = addressesNearby(spec.network.subnet).length > 0;
    const elsewhere = isNearby ? '' : '; if it is already in maintenance mode, pass its address with --address';
    const source = usesVirtualMedia(spec, entry) ? 'the ISO' : 'the network';
    return blocked(`not seen yet; power it on and boot it from ${source}${elsewhere}`);
  }
  if (resolution.kind === 'held') return blocked(`held: ${resolution.reason}`);
  const { talos, boot, address, addresses = [] } = resolution.machine;
  if (talos === undefined) {
    if (address !== undefined) {
      const failure = lastFailure(address);
      const isBooting = failure === undefined || isRefused(failure);
      return blocked(isBooting ? `has address ${address}` : failure.message);
    }
    return blocked(boot?.offered === undefined ? 'firmware requested a boot file' : `was offered ${boot.offered}`);
  }
  if (talos.mode === 'configured') return done;
  const other = addresses.find((one) => !wasInspected(one.address))?.address;
  if (other !== undefined)
    return blocked(`reachable at ${talos.address}; checking ${other}, which it was also assigned`);
  if (isInProgress(entry.name)) return done;
  if (talos.systemDisk !== undefined) {
    const { message, remedy } = leftoverInstall({ name: entry.name, disk: `/dev/${talos.systemDisk}` });
    return blocked(`${message}. ${remedy}`);
  }
  if (talos.holdsMeta) return blocked(powerCycleRequired(entry.name));
  const disks = resolveDisk(entry.disk, talos.disks);
  const list = (some: typeof talos.disks) => some.map((disk) => `\n    ${renderDisk(disk)}`).join('');
  switch (disks.kind) {
    case 'one':
      return disks.disk.isUnprobed ? blocked(`waiting for Talos to probe ${disks.disk.path}`) : done;
    case 'none':
      // Wait rather than fail: a controller may be slow to expose its disks.
      return blocked(
        disks.disks.length === 0
          ? 'the machine reports no disks'
          : `disk selector (${renderDiskSelector(entry.disk)}) matches no disk. ${explainDiskMismatch(entry.disk, disks.disks)}${list(disks.disks)}`,
      );
    case 'several':
      return `matches ${disks.disks.length} disks of ${entry.name}; allowed: exactly one, for example by serial or wwid:${list(disks.disks)}`;
    case 'nameless':
      return `matches a disk of ${entry.name} with no unique serial or WWID; allowed: a disk that can be uniquely identified: ${renderDisk(disks.disk)}`;
  }
}
