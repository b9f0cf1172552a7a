import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import type { MachinePast } from '../../../rack/memory/machine-past.ts';

/** What is known of the place that a machine has in the cluster. */
export interface Slot {
  readonly entry: Pick<MachineSpec, 'mac' | 'uuid'>;
  /** What was installed last under its name. */
  readonly past: Pick<MachinePast, 'isUncertain' | 'isConfirmed' | 'macs'>;
  /** Of that machine, when it was seen. */
  readonly uuid: string | undefined;
  /** The machine that the rack file means runs from its disk, and answers. */
  readonly isAlive: boolean;
  /** A machine of this name is remembered as removed, and none was installed since. */
  readonly isRemoved: boolean;
}

/** The rack file means another machine than the one that was installed last. */
export const isOtherMachine = ({ entry, past, uuid }: Omit<Slot, 'isAlive' | 'isRemoved'>): boolean =>
  entry.mac === undefined
    ? entry.uuid !== undefined && uuid !== undefined && !isSameUuid(entry.uuid, uuid)
    : !past.macs.includes(entry.mac);

/**
 * Whether the machine that was installed last is still to be taken out. Not while an install is under way, which is that of the new
 * one, nor when the new one runs already: an earlier run has come so far. One that is remembered as removed may be so by half.
 */
export function isToBeRemoved({ isAlive, isRemoved, ...slot }: Slot): boolean {
  if (slot.past.isUncertain) return false;
  return slot.past.isConfirmed ? isOtherMachine(slot) || !isAlive : isRemoved;
}
