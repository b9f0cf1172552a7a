import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';

/** The machine of this name was given up, and none has its place yet. */
export const isRemoved = ({ memory }: OpenRack, name: string) =>
  memory.removedMachines().some((one) => one.name === name && !one.isReplaced);

/** What was installed last under the name of an entry. */
export function slotOf({ memory, watch }: OpenRack, entry: MachineSpec) {
  const past = memory.installOf(entry.name);
  const old = [...watch.rack().machines.values()].find(({ macs }) => macs.some((mac) => past.macs.includes(mac)));
  return { entry, past, uuid: old?.uuid };
}
