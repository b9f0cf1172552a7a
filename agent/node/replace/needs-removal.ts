import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { isSameUuid } from '../../../core/values/smbios-uuid.ts';
import type { MachineHistory } from '../../../rack/memory/machine-history.ts';

/** What is known about a slot: a machine name in the cluster, and the hardware that fills it. */
export interface Slot {
  readonly entry: Pick<MachineSpec, 'mac' | 'uuid'>;
  /** The last install under this name. */
  readonly past: Pick<MachineHistory, 'isUncertain' | 'isConfirmed' | 'macs'>;
  /** The UUID of the machine installed last, if it was observed. */
  readonly uuid: string | undefined;
  /** The machine that the rack file identifies is running from its disk and reachable. */
  readonly isAlive: boolean;
  /** A machine with this name is recorded as removed, and none has been installed since. */
  readonly isRemoved: boolean;
}

/** Whether the rack file identifies a different machine than the one installed last. */
export const isOtherMachine = ({ entry, past, uuid }: Omit<Slot, 'isAlive' | 'isRemoved'>): boolean =>
  entry.mac === undefined
    ? entry.uuid !== undefined && uuid !== undefined && !isSameUuid(entry.uuid, uuid)
    : !past.macs.includes(entry.mac);

/**
 * Whether the machine installed last still has to be removed. False while an install is in progress (it is the
 * replacement's) or once the replacement is running, since an earlier run got that far. A machine recorded as removed
 * may be only partly removed.
 */
export function needsRemoval({ isAlive, isRemoved, ...slot }: Slot): boolean {
  if (slot.past.isUncertain) return false;
  return slot.past.isConfirmed ? isOtherMachine(slot) || !isAlive : isRemoved;
}
