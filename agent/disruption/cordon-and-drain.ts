import type { Step } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { cordonNode } from './cordon.ts';
import { drainNode } from './drain/drain-node.ts';
import { drainGates } from './gates/workloads/drain-gates.ts';
import type { HealthDeps } from './wait-healthy.ts';

/**
 * Cordons and drains the node once the other nodes can take its pods. A single-node cluster is only cordoned: its pods
 * have nowhere to go and stop with the reboot, and a PodDisruptionBudget would block the drain forever. `batch` lists
 * all nodes that are drained together, including this one.
 */
export function cordonAndDrain(
  { name }: MachineSpec,
  { spec, cluster: { kube } }: Pick<HealthDeps, 'spec' | 'cluster'>,
  after: readonly string[],
  batch: readonly string[] = [name],
): readonly Step[] {
  const gates = drainGates(batch, kube);
  const cordon = { ...cordonNode(name, kube, after), gates };
  return spec.machines.length === 1 ? [cordon] : [cordon, drainNode(name, kube, [cordon.id])];
}
