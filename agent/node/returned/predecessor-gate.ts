import { defineFault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { installStepId } from '../../../rack/memory/machine-past.ts';
import type { RemovedMachine } from '../../../rack/memory/removed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { whereRuns } from './find-returned.ts';

const predecessorRuns = defineFault<{ name: string; address: string }>('agent/predecessor-runs', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, address }) => `The ${name} that was removed runs from its old disk at ${address}`,
  state: () => 'No other machine was given its name and its address.',
  remedy: () => 'Switch it off, or let rackwright recover do so; then run the same command again.',
});

const predecessorGate = (rack: OpenRack, predecessors: readonly RemovedMachine[]): Gate => ({
  id: 'predecessor-silent',
  title: 'No machine runs that had this name before',
  isFinal: true,
  async check(_found, signal) {
    for (const removed of predecessors) {
      const address = await whereRuns(rack, removed, signal);
      if (address !== undefined) return stop(predecessorRuns({ name: removed.name, address }));
    }
    return pass;
  },
});

/** The same plan, in which nobody is installed while a removed machine of his name runs. Fault `agent/predecessor-runs`. */
export function withPredecessorGates(rack: OpenRack, plan: Plan): Plan {
  const byStep = Map.groupBy(rack.memory.removedMachines(), ({ name }) => installStepId(name));
  return plan.map((step) => {
    const predecessors = byStep.get(step.id);
    return predecessors === undefined
      ? step
      : { ...step, gates: [...(step.gates ?? []), predecessorGate(rack, predecessors)] };
  });
}
