import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { RemovedMachine } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { identifiesInstalledMachine } from '../remove-dead/fence.ts';

/**
 * Returns the removed machine that an entry still identifies by MAC address or UUID. Powering it on would boot the old
 * disk.
 */
export function removedMachineFor(
  rack: Pick<OpenRack, 'memory' | 'watch'>,
  entry: MachineSpec,
): RemovedMachine | undefined {
  if (entry.mac !== undefined) return rack.memory.findRemoved([entry.mac]);
  const removed = rack.memory.removedMachines().findLast(({ name, isReplaced }) => name === entry.name && !isReplaced);
  return identifiesInstalledMachine(rack, entry) ? removed : undefined;
}
