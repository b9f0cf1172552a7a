import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { plural } from '../../../core/values/plural.ts';
import { measuredStepMinutes } from '../../../rack/memory/step-durations.ts';
import { estimatedMinutes } from '../../../rack/run/estimate-steps.ts';
import { installedMachines } from '../../../rack/run/installed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { onlyControlPlane } from '../../disruption/gates/etcd-quorum-gate.ts';

/**
 * Warns, before the confirmation prompt, about the API downtime while the only control plane reboots. `booting` lists
 * the machines that will reboot. Fault `agent/only-control-plane` unless `--outage` is given.
 */
export function warnOfOutage(
  rack: Pick<OpenRack, 'memory' | 'options' | 'journal'>,
  booting: readonly MachineSpec[],
  { outageBecause }: Pick<DisruptionPolicy, 'outageBecause'>,
): void {
  const [only, ...others] = installedMachines(rack, []).filter(({ role }) => role === 'controlplane');
  if (only === undefined || others.length > 0 || !booting.includes(only)) return;
  const { name } = only;
  const minutes = estimatedMinutes('upgrade', measuredStepMinutes(rack.journal.entries));
  rack.options.emit({
    type: 'plan.doubted',
    reason: `${name} is the only control plane: the Kubernetes API will be unavailable for about ${plural(minutes, 'minute')}, and no pod will be started or rescheduled. Pods on other nodes keep running.`,
  });
  if (outageBecause === undefined) throw onlyControlPlane({ name });
}
