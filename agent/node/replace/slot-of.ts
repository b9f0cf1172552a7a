import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/** Whether the machine with this name was removed and has not been replaced yet. */
export const isRemoved = ({ memory }: OpenRack, name: string) =>
  memory.removedMachines().some((one) => one.name === name && !one.isReplaced);

/** Returns the last install under the entry's name. */
export function slotOf({ memory, watch }: OpenRack, entry: MachineSpec) {
  const past = memory.installOf(entry.name);
  const old = [...watch.rack().machines.values()].find(({ macs }) => macs.some((mac) => past.macs.includes(mac)));
  return { entry, past, uuid: old?.uuid };
}
