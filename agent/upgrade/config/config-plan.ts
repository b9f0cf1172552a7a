import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { uncordonNode } from '../../disruption/cordon.ts';
import { apiAvailabilityGates } from '../../disruption/gates/api-availability-gate.ts';
import { shutdownGates } from '../../disruption/gates/shutdown-gates.ts';
import { nodesReadyGate } from '../../disruption/gates/workloads/nodes-ready-gate.ts';
import { takeNodeDown } from '../../disruption/take-node-down.ts';
import { checkVolumesAfterReboot } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { waitHealthy } from '../../disruption/wait-healthy.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { soakSteps, windowSteps } from '../talos/upgrade-plan.ts';
import type { ConfigPolicy } from '../upgrade-policy.ts';
import { applyMachineConfig } from './apply-machine-config.ts';
import type { ConfigDeps } from './config-deps.ts';
import { configDifferences } from './inspect-config.ts';
import { trustdVersionGate } from './trustd-version-gate.ts';
import { manualEditsGate } from './validate-changes.ts';

/** One machine in a config rollout. */
export interface ConfigTarget {
  readonly entry: MachineSpec;
  readonly differences: readonly Difference[];
  /** An earlier run cordoned it and did not uncordon it. */
  readonly isCordoned: boolean;
}

/**
 * Applies the config to one machine at a time. Each must stay healthy for 30 s before the next starts, so the first
 * acts as a canary. A machine that needs a reboot is drained first, as in an upgrade.
 */
export function configPlan(targets: readonly ConfigTarget[], deps: ConfigDeps, policy: ConfigPolicy): Plan {
  if (targets.length === 0) return [];
  const { step: claim } = deps.claim;
  const needsBackup = targets.some(
    ({ entry, differences }) => entry.role === 'controlplane' && needsReboot(differences),
  );
  const first = needsBackup ? [claim, backupStep({ ...deps.backup, after: [claim.id] })] : [claim];
  return targets.reduce<readonly Step[]>((before, target, at) => {
    const opened = [...before, ...windowSteps(target.entry, deps, policy.pace, idOfLast(before))];
    const applied = [...opened, ...stepsOf(target, deps, policy, idOfLast(opened))];
    return at === targets.length - 1
      ? applied
      : [...applied, ...soakSteps(target.entry, deps, policy.pace, idOfLast(applied))];
  }, first);
}

function stepsOf(
  { entry, differences, isCordoned }: ConfigTarget,
  deps: ConfigDeps,
  policy: ConfigPolicy,
  after: readonly string[],
): readonly Step[] {
  const { name } = entry;
  const { kube } = deps.cluster;
  const settle = (last: Step) => waitHealthy(entry, deps, { after: [last.id] });
  const neighbours = nodesReadyGate([name], kube);
  const validation = [
    manualEditsGate(name, policy),
    ...(entry.role === 'worker' ? [trustdVersionGate(name, deps)] : []),
  ];
  if (!needsReboot(differences) && !isCordoned) {
    const apply = applyMachineConfig(entry, deps, { after, gates: [...validation, neighbours, deps.claim.gate] });
    return [apply, settle(apply)];
  }
  const gates = [...validation, ...shutdownGates(entry, deps, policy), ...apiAvailabilityGates(entry, deps)];
  const apply = applyMachineConfig(entry, deps, { after, gates });
  const back = settle(apply);
  const uncordon = uncordonNode(name, kube, [back.id]);
  return [
    ...(needsReboot(differences) ? takeNodeDown(entry, deps, { after, steps: [apply] }) : [apply]),
    back,
    uncordon,
    ...checkVolumesAfterReboot(name, { spec: deps.spec, kube }, [uncordon.id]),
  ];
}

const idOfLast = (steps: readonly Step[]) => steps.slice(-1).map(({ id }) => id);

export const needsReboot = (differences: readonly Difference[]): boolean =>
  configDifferences(differences).some(({ takes }) => takes === 'reboot');

/**
 * Orders a config rollout: first the canary (by default a worker, whose loss matters least), then the control planes
 * with the etcd leader last, then the other workers.
 */
export function configRolloutOrder(upgradeOrder: readonly MachineSpec[], named?: string): readonly MachineSpec[] {
  const canary = upgradeOrder.find(({ name }) => name === named) ?? upgradeOrder.find(({ role }) => role === 'worker');
  return canary === undefined ? upgradeOrder : [canary, ...upgradeOrder.filter((entry) => entry !== canary)];
}
