import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { installStepId } from '../../../rack/memory/machine-history.ts';
import type { RemovedMachine } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { findRunningAddress } from './find-returned.ts';

const predecessorRuns = defineFault<{ name: string; address: string }>('agent/predecessor-runs', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, address }) => `The removed ${name} is running from its old disk at ${address}`,
  state: () => 'Its name and address were not assigned to another machine.',
  remedy: () => 'Power it off, or let rackwright recover do so. Then run the same command again.',
});

const predecessorGate = (rack: OpenRack, predecessors: readonly RemovedMachine[]): Gate => ({
  id: 'predecessor-silent',
  title: 'No removed machine with this name is running',
  isFinal: true,
  async check(_found, signal) {
    for (const removed of predecessors) {
      const address = await findRunningAddress(rack, removed, signal);
      if (address !== undefined) return stop(predecessorRuns({ name: removed.name, address }));
    }
    return pass;
  },
});

/**
 * Adds a gate to each install step that stops it while a removed machine with the same name is running. Fault
 * `agent/predecessor-runs`.
 */
export function withPredecessorGates(rack: OpenRack, plan: Plan): Plan {
  const byStep = Map.groupBy(rack.memory.removedMachines(), ({ name }) => installStepId(name));
  return plan.map((step) => {
    const predecessors = byStep.get(step.id);
    return predecessors === undefined
      ? step
      : { ...step, gates: [...(step.gates ?? []), predecessorGate(rack, predecessors)] };
  });
}
