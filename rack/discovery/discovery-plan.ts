import type { Place } from '../../core/fault.ts';
import type { Rack } from '../../core/machines/rack.ts';
import { blocked, done, type Plan, type Verdict } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { refusal } from '../file/parse-rack-file.ts';
import { renderDisk, resolveDisk } from '../machines/choosing/resolve-disk.ts';
import { resolveMachine } from '../machines/choosing/resolve-machines.ts';
import { explainMisfit, renderWish } from '../machines/explain-misfit.ts';
import { leftoverInstall, takesItselfForInstalled } from '../machines/machine-faults.ts';
import { addressesNearby } from '../machines/observing/scan-subnets.ts';
import type { ReadFailure } from '../machines/observing/watch-rack.ts';
import { type RemovedMachine, whyRemoved } from '../memory/removed-machines.ts';

/** How long machines may take to come up when the operator says nothing else. */
export const discoveryTimeout: Millis = minutes(30);

export interface Discovery {
  readonly file: string;
  readonly spec: RackSpec;
  readonly place: (path: readonly PropertyKey[]) => Place;
  readonly rack: () => Rack;
  /** Why the Talos API at an address was not seen, in words. */
  readonly lastFailure: (address: string) => ReadFailure | undefined;
  readonly hasLooked: (address: string) => boolean;
  /** Whether an install of this machine was begun and not seen to end: then its own step judges what is there. */
  readonly isUnderWay: (name: string) => boolean;
  /** The machine with any of these MAC addresses that was removed while it was silent. */
  readonly findRemoved?: (macs: readonly string[]) => RemovedMachine | undefined;
  readonly timeout: Millis;
}

/**
 * Waits until each machine of the rack file is seen to be exactly one real machine, with exactly one disk that its
 * selector fits. Only reads. A selector that the machine contradicts is a problem of the rack file, with its place.
 */
export function discoveryPlan(discovery: Discovery): Plan {
  const { file, spec, place, rack, timeout } = discovery;
  return spec.machines.map((entry, index) => ({
    id: `discover/${entry.name}`,
    title: `Find ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout,
    check: async () => {
      const verdict = lookFor(entry, { ...discovery, rack: rack() });
      if (typeof verdict !== 'string') return verdict;
      throw refusal(file, [{ place: place(['machines', index, 'disk']), message: verdict }]);
    },
  }));
}

/** The verdict, or the sentence that says what is wrong with the entry's disk selector. */
function lookFor(
  entry: MachineSpec,
  { spec, rack, lastFailure, hasLooked, isUnderWay, findRemoved }: Omit<Discovery, 'rack'> & { rack: Rack },
): Verdict | string {
  const resolution = resolveMachine(entry, spec, rack);
  const { macs = [], talos: reading } = resolution.kind === 'found' ? resolution.machine : {};
  const removed =
    reading === undefined ? findRemoved?.([...macs, ...(entry.mac === undefined ? [] : [entry.mac])]) : undefined;
  if (removed !== undefined) return blocked(whyRemoved(removed));
  if (resolution.kind === 'absent') {
    // Somebody may answer at its address who will not tell us who it is: a cluster with other keys.
    const failure = lastFailure(entry.address);
    if (failure !== undefined && failure.code !== 'talos/unreachable') return blocked(failure.message);
    // In a small subnet it would have been found; see addressesNearby.
    const isNearby = addressesNearby(spec.network.subnet).length > 0;
    const elsewhere = isNearby ? '' : '; or, if it waits in maintenance mode already, name its address with --address';
    return blocked(`not seen yet; power it on and let it boot from the network${elsewhere}`);
  }
  if (resolution.kind === 'held') return blocked(`held: ${resolution.reason}`);
  const { talos, boot, address, addresses = [] } = resolution.machine;
  if (talos === undefined) {
    if (address !== undefined) return blocked(lastFailure(address)?.message ?? `has the address ${address}`);
    return blocked(boot?.offered === undefined ? 'its firmware asks for a boot file' : `was given ${boot.offered}`);
  }
  if (talos.mode === 'configured') return done;
  const other = addresses.find((one) => !hasLooked(one.address))?.address;
  if (other !== undefined)
    return blocked(`answers at ${talos.address}; looking who has ${other}, which it was given, too`);
  if (isUnderWay(entry.name)) return done;
  if (talos.systemDisk !== undefined) {
    const { message, remedy } = leftoverInstall({ name: entry.name, disk: `/dev/${talos.systemDisk}` });
    return blocked(`${message}. ${remedy}`);
  }
  if (talos.holdsMeta) return blocked(takesItselfForInstalled(entry.name));
  const disks = resolveDisk(entry.disk, talos.disks);
  const list = (some: typeof talos.disks) => some.map((disk) => `\n    ${renderDisk(disk)}`).join('');
  switch (disks.kind) {
    case 'one':
      return disks.disk.isUnprobed ? blocked(`nobody has read yet what is on ${disks.disk.path}`) : done;
    case 'none':
      // A controller may take its time to show its disks, so this is waited for.
      return blocked(
        disks.disks.length === 0
          ? 'it shows no disk at all'
          : `its disk selector (${renderWish(entry.disk)}) fits none of its disks. ${explainMisfit(entry.disk, disks.disks)}${list(disks.disks)}`,
      );
    case 'several':
      return `fits ${disks.disks.length} disks of ${entry.name}; allowed: exactly one, for instance by its serial or wwid:${list(disks.disks)}`;
    case 'nameless':
      return `fits a disk of ${entry.name} that has no serial or WWID of its own; allowed: one that can be told from the others: ${renderDisk(disks.disk)}`;
  }
}
