import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { machineLocked } from '../control/pause-and-lock-gate.ts';
import { installedMachines } from './installed-machines.ts';
import type { OpenRack } from './open-rack.ts';

/**
 * The named machines, or by default all installed ones that are not locked. Fault: `rack/machine-locked` if a named one
 * is locked.
 */
export function machinesToChange(
  rack: Pick<OpenRack, 'memory' | 'options' | 'orders'>,
  named: readonly string[],
): readonly MachineSpec[] {
  const { locked } = rack.orders.standing();
  for (const name of named) {
    const reason = locked.get(name);
    if (reason !== undefined) throw machineLocked({ name, reason });
  }
  return installedMachines(rack, named).filter(({ name }) => !locked.has(name));
}
