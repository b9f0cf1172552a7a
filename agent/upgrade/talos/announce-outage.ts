import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { learnedMinutes } from '../../../rack/memory/learned-minutes.ts';
import { estimatedMinutes } from '../../../rack/run/estimate-steps.ts';
import { installedMachines } from '../../../rack/run/installed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Allowances } from '../../disruption/gates/allowances.ts';
import { onlyControlPlane } from '../../disruption/gates/etcd-majority-gate.ts';

/**
 * Says before anybody is asked what stands still while the only control plane boots. Fault `agent/only-control-plane` unless the
 * operator gave a reason for that. `booting`: the machines that go down.
 */
export function announceOutage(
  rack: Pick<OpenRack, 'memory' | 'options' | 'journal'>,
  booting: readonly MachineSpec[],
  { outageBecause }: Pick<Allowances, 'outageBecause'>,
): void {
  const [only, ...others] = installedMachines(rack, []).filter(({ role }) => role === 'controlplane');
  if (only === undefined || others.length > 0 || !booting.includes(only)) return;
  const { name } = only;
  const minutes = estimatedMinutes('upgrade', learnedMinutes(rack.journal.entries));
  rack.options.emit({
    type: 'plan.doubted',
    reason: `${name} is the only control plane: for about ${minutes} minutes Kubernetes answers nobody, and no pod is started or moved. Pods on other machines go on.`,
  });
  if (outageBecause === undefined) throw onlyControlPlane({ name });
}
