import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { ensureMachine } from '../machines/matching/ensure-machine.ts';
import type { OpenRack } from './open-rack.ts';

/** The named machines, or by default all installed ones. Entries that are not installed yet are left to `node add`. */
export function installedMachines(
  { memory, options: { rackFile } }: Pick<OpenRack, 'memory' | 'options'>,
  named: readonly string[],
): readonly MachineSpec[] {
  for (const name of named) ensureMachine(rackFile.spec, name);
  return rackFile.spec.machines.filter(({ name }) =>
    named.length === 0 ? memory.installOf(name).wasStarted : named.includes(name),
  );
}
