import type { Machine } from '../../core/machines/machine.ts';
import type { Rack } from '../../core/machines/rack.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { BootIntent } from '../../pxe/index.ts';
import { canBeSelectedByClass, matchClass } from '../file/classes/match-class.ts';
import { describeConflict } from '../machines/describe-conflict.ts';
import { entriesOf, reasonToHold } from '../machines/matching/resolve-machines.ts';

/**
 * Determines what a machine should boot. Denies by default: a machine that matches no rack file entry, or several, is
 * held. A machine with a confirmed install boots from disk. A partly installed one gets Talos again, which continues
 * from the disk if it finds itself there. An unknown machine that a class may still select also gets Talos, which
 * writes nothing by itself, so that its hardware can be inspected.
 */
export function bootIntent(
  machine: Machine,
  { spec, rack, isInstalled }: { spec: RackSpec; rack: Rack; isInstalled: (name: string) => boolean },
): BootIntent {
  const reason = reasonToHold(machine, spec, rack);
  const entry = entriesOf(machine, spec)[0];
  const isUnlisted = !spec.machines.some((one) => one.mac !== undefined && machine.macs.includes(one.mac));
  if (entry === undefined && isUnlisted && canBeSelectedByClass(machine, spec))
    return { kind: 'boot', machine: machine.id };
  if (reason !== undefined || entry === undefined) {
    const isUnknownMachine = entry === undefined && isUnlisted && isUnclaimed(machine, spec);
    return {
      kind: 'hold',
      reason: reason ?? 'it is not in the rack file',
      ...(isUnknownMachine ? { isUnknownMachine: true } : {}),
    };
  }
  return { kind: isInstalled(entry.name) ? 'local-disk' : 'boot', machine: entry.name };
}

/** Whether a machine has no identity conflict and can match no class in the rack file. */
const isUnclaimed = (machine: Machine, spec: RackSpec) =>
  describeConflict(machine) === undefined && matchClass(machine, spec).kind === 'none';
