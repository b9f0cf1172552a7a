import type { Plan, Step } from '../../core/plan/step.ts';
import { installStepId } from '../../rack/memory/machine-history.ts';
import type { RackMemory } from '../../rack/memory/rack-memory.ts';

/** Retitles the `once` steps that a running cluster has completed. They are only checked, never applied again. */
export function withVerifyTitles(plan: Plan, memory: Pick<RackMemory, 'hasCluster' | 'installOf'>): Plan {
  if (!memory.hasCluster()) return plan;
  const titleOf = ({ id, machine, title }: Step): string => {
    if (id === 'secrets') return 'Verify the cluster secrets';
    if (id === 'bootstrap-etcd') return 'Verify that etcd is running';
    const isInstalled = machine !== undefined && id === installStepId(machine) && memory.installOf(machine).isConfirmed;
    return isInstalled ? `Verify the Talos installation on ${machine}` : title;
  };
  return plan.map((step) => ({ ...step, title: titleOf(step) }));
}
