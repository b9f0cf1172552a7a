import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { MachineSpec, RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { unmetOf } from '../../../../installer/steps/judge-vitals.ts';
import type { FindMachine } from '../../../../rack/machines/choosing/find-machine.ts';

/** Talos calls the machine ready before its upgrade: one that is not, for its clock or a service, would not be afterwards, and stay without pods. */
export const machineWellGate = (
  entry: MachineSpec,
  { spec, find }: { readonly spec: RackSpec; readonly find: FindMachine },
): Gate => ({
  id: 'machine-well',
  title: 'A machine is well before it is emptied',
  hint: 'rackwright describe machine says what it waits for, and rackwright logs shows why.',
  async check(_found, signal) {
    const observation = await find(entry, signal);
    // Without a gateway it may be the upgrade that brings the probe by which Talos calls its network ready.
    const unmet = unmetOf(observation, spec).filter(
      (condition) => spec.network.gateway !== undefined || !condition.startsWith('network:'),
    );
    if (unmet.length > 0) return wait(`${entry.name} waits for ${unmet.join(', ')}`);
    return observation.stage === 'running' ? pass : wait(`${entry.name} is ${observation.stage}`);
  },
});
