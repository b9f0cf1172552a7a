import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { MachineSpec, RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { unmetTalosConditions } from '../../../../installer/steps/machine-problems.ts';
import type { FindMachine } from '../../../../rack/machines/matching/find-machine.ts';

/**
 * Requires Talos to report the machine as ready before its upgrade. A machine with a clock or service problem would
 * still have it afterwards, and would stay cordoned.
 */
export const machineHealthyGate = (
  entry: MachineSpec,
  { spec, find }: { readonly spec: RackSpec; readonly find: FindMachine },
): Gate => ({
  id: 'machine-well',
  title: 'The machine is healthy before it is drained',
  hint: 'Run rackwright describe machine to see what it is waiting for, and rackwright logs to see why.',
  async check(_found, signal) {
    const observation = await find(entry, signal);
    // Without a gateway, the upgrade itself may add the probe that lets Talos report the network as ready.
    const unmet = unmetTalosConditions(observation, spec).filter(
      (condition) => spec.network.gateway !== undefined || !condition.startsWith('network:'),
    );
    if (unmet.length > 0) return wait(`${entry.name} is waiting for ${unmet.join(', ')}`);
    return observation.stage === 'running' ? pass : wait(`${entry.name} is ${observation.stage}`);
  },
});
