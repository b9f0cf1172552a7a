import type { Step } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { cordonForUpgrade } from './cordon.ts';
import { drainNode } from './drain/drain-node.ts';
import { emptyingGates } from './gates/workloads/emptying-gates.ts';
import type { HealthDeps } from './wait-healthy.ts';

/**
 * Nobody is sent to a machine, and its pods leave, once the others can take them. Where it is the only one they have nowhere to go: they end when it boots, and a
 * disruption budget would be waited for in vain. `beside`: those that are emptied with it, itself among them.
 */
export function emptyMachine(
  { name }: MachineSpec,
  { spec, cluster: { kube } }: Pick<HealthDeps, 'spec' | 'cluster'>,
  after: readonly string[],
  beside: readonly string[] = [name],
): readonly Step[] {
  const gates = emptyingGates(beside, kube);
  const cordon = { ...cordonForUpgrade(name, kube, after), gates };
  return spec.machines.length === 1 ? [cordon] : [cordon, drainNode(name, kube, [cordon.id])];
}
