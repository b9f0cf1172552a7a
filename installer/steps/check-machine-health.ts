import { blocked, done, type Step } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import type { FindMachine } from '../../rack/machines/matching/find-machine.ts';
import type { TalosNodeHealth } from '../../talos/index.ts';
import { machineProblems, unmetTalosConditions } from './machine-problems.ts';

/** Reads a machine's services, static pods and diagnostics at its own address. */
export type ReadVitals = (entry: MachineSpec, signal: AbortSignal) => Promise<TalosNodeHealth>;

/**
 * Waits until one machine is healthy: its Talos stage, conditions, services, static pods and diagnostics, read at its
 * own address. Talos' cluster health check is not used, because it waits for every node to be schedulable and so never
 * passes without a CNI or while a node is cordoned.
 */
export function checkMachineHealth(
  entry: MachineSpec,
  { find, vitals, spec, after }: { find: FindMachine; vitals: ReadVitals; spec: RackSpec; after: readonly string[] },
): Step {
  return {
    id: `health/${entry.name}`,
    title: `Wait for ${entry.name} to be healthy`,
    machine: entry.name,
    after,
    timeout: minutes(30),
    async check(_past, signal) {
      const observation = await find(entry, signal);
      if (observation.mode !== 'configured') return blocked('is in maintenance mode');
      const { stage } = observation;
      const unmet = unmetTalosConditions(observation, spec);
      if (unmet.length > 0) {
        const isPulling = unmet.some((condition) => condition.includes('kubelet'));
        const { kubeletPull } = isPulling ? await vitals(entry, signal) : {};
        const pull = kubeletPull === undefined ? '' : `; kubelet ${kubeletPull}`;
        return blocked(`${stage}; waiting for ${unmet.join(', ')}${pull}`);
      }
      if (stage !== 'running') return blocked(stage);
      const problems = machineProblems(await vitals(entry, signal), entry, spec);
      return problems.length === 0 ? done : blocked(problems.join('; '));
    },
  };
}
