import type { PlannedMachine, PlanView } from '../../../core/plan/plan-view.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { runsTarget, systemName, systemOf, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import { settingsAfter } from '../../../rack/memory/check-settings.ts';
import { interruptedMachine } from '../../../rack/memory/last-started.ts';
import { upgradeStepId } from '../../../rack/memory/machine-history.ts';
import { measuredStepMinutes } from '../../../rack/memory/step-durations.ts';
import { requestApproval } from '../../../rack/run/approve-plan.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import { installedMachines } from '../../../rack/run/installed-machines.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { viewGates } from '../../../rack/run/view-gates.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { warnOfEvictions } from '../../disruption/drain/warn-of-evictions.ts';
import { listCordoned } from '../../disruption/list-cordoned.ts';
import { pendingVolumeChecks } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { batchesOf } from '../rollout/upgrade-pace.ts';
import type { UpgradeOptions } from '../upgrade-options.ts';
import type { ObservedMachine } from './inspect-machines.ts';
import { ensureReleaseReady } from './release/ensure-release-ready.ts';
import { pointOfNoReturn } from './release/etcd-version.ts';
import { ensureDirectUpgrade, isBehind } from './release/upgrade-path.ts';
import { hasGoneBack } from './steps/upgrade-history.ts';
import { upgradeDeps } from './upgrade-deps.ts';
import { upgradePlan } from './upgrade-plan.ts';
import { warnOfOutage } from './warn-of-outage.ts';

/** Plans the upgrade of machines to the rack file's Talos version, with its preconditions. */
export async function proposeUpgrade(
  rack: OpenRack,
  options: UpgradeOptions,
  seen: readonly ObservedMachine[],
): Promise<Proposal<undefined>> {
  const { only, through } = options;
  const { spec } = options.rackFile;
  const target = upgradeTarget(spec);
  const behind = seen.filter(({ entry, observation }) =>
    // With `--through`, a machine that is ahead of an intermediate version is not downgraded to it.
    through === undefined
      ? !runsTarget(observation, upgradeTarget(spec, entry))
      : isBehind(observation, upgradeTarget(spec, entry)),
  );
  for (const { entry, observation } of behind) ensureDirectUpgrade(entry.name, observation.version, target.version);
  // A machine that already runs the new version may still be cordoned by an interrupted run.
  const cordoned = (await listCordoned(rack)).map(({ metadata }) => metadata.name);
  const isSoakOpen = options.pace.soak > 0 && behind.length > 0;
  const unseen = [
    ...pendingVolumeChecks(spec, rack.journal),
    isSoakOpen ? interruptedMachine(rack.journal, upgradeStepId) : undefined,
  ];
  const isUnfinished = ({ entry, observation }: ObservedMachine) =>
    cordoned.includes(entry.name) ||
    (unseen.includes(entry.name) && runsTarget(observation, upgradeTarget(spec, entry)));
  const pending = seen.filter((one) => behind.includes(one) || isUnfinished(one));
  const machines = pending.map(({ entry }) => entry);
  // All machines already run the target, perhaps upgraded by other means: record it as the cluster's version.
  if (machines.length === 0 && only.length === 0 && !options.readOnly) await recordTalosVersion(rack, 'the machines');
  const mayHaveDrbd = ({ observation: { image } }: ObservedMachine) => image?.extensions.includes('drbd') ?? true;
  const alone = new Set(pending.filter(mayHaveDrbd).map(({ entry }) => entry.name));
  const batches = batchesOf(machines, {
    ...options.pace,
    allWorkers: installedMachines(rack, []).filter(({ role }) => role === 'worker').length,
    begun: pending
      .filter((one) => isUnfinished(one) || rack.memory.upgradeOf(one.entry.name).isUncertain)
      .map(({ entry }) => entry.name),
    isAlone: (name) => alone.has(name),
  });
  const plan = upgradePlan(batches, upgradeDeps(rack), options);
  const view = await viewGates(rack, plan, await viewUpgrade(rack, { plan, seen }));
  const booting = behind.map(({ entry }) => entry);
  return {
    view,
    async ensureReady() {
      await ensureReleaseReady(rack, behind, target.version);
      const lastChance = pointOfNoReturn(
        batches.flat().flatMap((entry) => behind.filter((one) => one.entry === entry)),
        target.version,
      );
      if (lastChance !== undefined) options.emit({ type: 'plan.doubted', reason: lastChance });
      await warnOfEvictions(rack, booting);
      warnOfOutage(rack, booting, options);
      return undefined;
    },
    assumed: undefined,
    plan: () => plan,
    approve: () => approveUpgrade(rack, { view, behind, options }),
    done: `${machines.map(({ name }) => name).join(', ')} run${machines.length === 1 ? 's' : ''} Talos ${machines.some(({ talos }) => talos !== undefined) ? target.version : systemName(target)}`,
  };
}

/**
 * Builds the plan shown to the operator: each machine's current and target version, and a duration estimate for this
 * rack.
 */
async function viewUpgrade(
  { options, watch, journal }: OpenRack,
  { plan, seen }: { readonly plan: Plan; readonly seen: readonly ObservedMachine[] },
): Promise<PlanView> {
  const spec = { ...options.rackFile.spec, machines: seen.map(({ entry }) => entry) };
  const learned = measuredStepMinutes(journal.entries);
  const viewed = { spec, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map(), learned };
  const view = await viewPlan(viewed, plan);
  const byName = new Map(seen.map((one) => [one.entry.name, one]));
  const withChange = (machine: PlannedMachine): PlannedMachine => {
    const { entry, observation } = byName.get(machine.name) ?? {};
    const target = upgradeTarget(spec, entry);
    if (observation === undefined || runsTarget(observation, target)) return { ...machine, changes: [] };
    const before = systemName(systemOf(observation));
    return { ...machine, changes: [{ document: 'system', path: 'Talos', before, after: systemName(target) }] };
  };
  return { ...view, machines: view.machines.map(withChange), estimatedMinutes: estimatePlan(plan, learned) };
}

/** Prompts for confirmation, unless this resumes an interrupted upgrade, and records the target version. */
async function approveUpgrade(
  rack: OpenRack,
  {
    view,
    behind,
    options,
  }: {
    readonly view: PlanView;
    readonly behind: readonly ObservedMachine[];
    readonly options: Pick<UpgradeOptions, 'approval'>;
  },
): Promise<undefined> {
  const { memory, journal } = rack;
  const isUnfinished = ({ entry: { name }, observation }: ObservedMachine) =>
    memory.upgradeOf(name).isUncertain || hasGoneBack(journal, name, observation);
  const again = behind.filter((one) => memory.upgradeOf(one.entry.name).isConfirmed && !isUnfinished(one));
  // A machine whose previous upgrade completed is not part of an interrupted plan, so it needs a new approval.
  if (again.length === 0 && (behind.length === 0 || behind.some(isUnfinished))) return;
  const by = await requestApproval(view, [], options.approval);
  await recordTalosVersion(rack, by, view.digest);
  for (const { entry } of again)
    await memory.allowUpgrade(
      entry.name,
      `to ${systemName(upgradeTarget(rack.options.rackFile.spec, entry))}, by ${by}`,
    );
}

async function recordTalosVersion({ memory, options }: OpenRack, by: string, plan = 'none'): Promise<void> {
  const none = { disks: {}, found: {}, machines: {} };
  const settings = settingsAfter(options.rackFile.spec, memory, (path) =>
    /^(talos\.|machines\.[^.]+\.talos$)/.test(path),
  );
  await memory.recordApproval({ plan, by, ...none, settings });
}
