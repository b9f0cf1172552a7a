import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { type HealthDeps, waitHealthy } from '../../disruption/wait-healthy.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { waitForMaintenanceWindow } from '../rollout/maintenance-window.ts';
import type { UpgradePace } from '../rollout/upgrade-pace.ts';
import type { UpgradePolicy } from '../upgrade-policy.ts';
import { prePullInstaller } from './steps/pre-pull-installer.ts';
import { targetOf, type UpgradeDeps } from './upgrade-deps.ts';
import { upgradeStepsFor } from './upgrade-steps.ts';

/**
 * Plans a Talos upgrade, one batch at a time. First the installer is pre-pulled on all machines and etcd is backed up.
 * Then each machine is cordoned, drained, upgraded and rebooted, and uncordoned once it is healthy.
 */
export function upgradePlan(
  batches: readonly (readonly MachineSpec[])[],
  deps: UpgradeDeps,
  policy: UpgradePolicy,
): Plan {
  if (batches.length === 0) return [];
  const { claim, backup } = deps;
  const { pace } = policy;
  const steps: Step[] = [claim.step, ...stagePlan(batches.flat(), deps, [claim.step.id])];
  let before = idsOf(steps.slice(1));
  for (const [at, batch] of batches.entries()) {
    const windows = batch.flatMap((entry) => windowSteps(entry, deps, pace, before));
    if (windows.length > 0) before = idsOf(windows);
    steps.push(...windows);
    if (at === 0) {
      const saved = backupStep({ ...backup, after: before });
      steps.push(saved);
      before = [saved.id];
    }
    const beside = batch.map(({ name }) => name);
    const machineSteps = batch.map((entry) => upgradeStepsFor(entry, deps, policy, { after: before, beside }));
    steps.push(...machineSteps.flat());
    before = idsOf(machineSteps.flatMap((own) => own.slice(-1)));
    if (pace.soak === 0 || at === batches.length - 1) continue;
    const soaked = batch.flatMap((entry) => soakSteps(entry, deps, pace, before));
    steps.push(...soaked);
    before = idsOf(soaked);
  }
  return steps;
}

/** Pre-pulls the installer on every machine and changes nothing else. */
export const stagePlan = (
  machines: readonly MachineSpec[],
  { find, cluster, ...deps }: Pick<UpgradeDeps, 'find' | 'cluster' | 'spec' | 'target'>,
  after: readonly string[] = [],
): Plan =>
  machines.map((entry) =>
    prePullInstaller(entry, { find, talos: cluster.talos, target: targetOf(deps, entry), after }),
  );

const idsOf = (steps: readonly Step[]) => steps.map(({ id }) => id);

/** The step that waits for the maintenance window, if `--window` is given. */
export const windowSteps = (
  { name }: MachineSpec,
  { clock, wasStarted }: Pick<UpgradeDeps, 'clock' | 'wasStarted'>,
  { window }: Pick<UpgradePace, 'window'>,
  after: readonly string[],
): readonly Step[] =>
  window === undefined
    ? []
    : [waitForMaintenanceWindow({ name, after, window, clock, wasStarted: () => wasStarted(name) })];

/** The step that requires a machine to stay healthy for the `--soak` time, if one is given. */
export const soakSteps = (
  entry: MachineSpec,
  deps: HealthDeps,
  { soak }: Pick<UpgradePace, 'soak'>,
  after: readonly string[],
): readonly Step[] =>
  soak === 0
    ? []
    : [
        {
          ...waitHealthy(entry, deps, { after, stableFor: soak }),
          id: `soak/${entry.name}`,
          title: `Soak ${entry.name} for ${plural(soak / minutes(1), 'minute')}`,
        },
      ];
