import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { uncordonAfterUpgrade } from '../../disruption/cordon.ts';
import { emptyMachine } from '../../disruption/cordon-and-drain.ts';
import { apiSurvivesGates } from '../../disruption/gates/api-survives-gate.ts';
import { goingDownGates } from '../../disruption/gates/going-down-gates.ts';
import { neighboursGate } from '../../disruption/gates/workloads/neighbours-gate.ts';
import { volumesAfterReturn } from '../../disruption/volumes/volumes-after-return.ts';
import { settleUpgrade } from '../../disruption/wait-healthy.ts';
import { backUpFirst } from '../../etcd/backup/back-up-first.ts';
import type { Difference } from '../../status/drift/difference.ts';
import { soakFor, windowFor } from '../talos/upgrade-plan.ts';
import type { SettingsPolicy } from '../upgrade-policy.ts';
import { bringSettings } from './bring-settings.ts';
import { editsGate } from './judge-settings.ts';
import { settingsIn } from './look-at-settings.ts';
import type { SettingsDeps } from './settings-site.ts';
import { workerSettingGate } from './worker-setting-gate.ts';

/** One machine in a config rollout. */
export interface SettingsWay {
  readonly entry: MachineSpec;
  readonly differences: readonly Difference[];
  /** An earlier run cordoned it and did not uncordon it. */
  readonly isCordoned: boolean;
}

/**
 * Applies the config to one machine at a time. Each must stay healthy for 30 s before the next starts, so the first
 * acts as a canary. A machine that needs a reboot is drained first, as in an upgrade.
 */
export function settingsPlan(ways: readonly SettingsWay[], deps: SettingsDeps, policy: SettingsPolicy): Plan {
  if (ways.length === 0) return [];
  const { step: claim } = deps.claim;
  const isGrave = ways.some(({ entry, differences }) => entry.role === 'controlplane' && needsBoot(differences));
  const first = isGrave ? [claim, backUpFirst({ ...deps.backup, after: [claim.id] })] : [claim];
  return ways.reduce<readonly Step[]>((before, way, at) => {
    const opened = [...before, ...windowFor(way.entry, deps, policy.pace, idOfLast(before))];
    const brought = [...opened, ...stepsOf(way, deps, policy, idOfLast(opened))];
    return at === ways.length - 1 ? brought : [...brought, ...soakFor(way.entry, deps, policy.pace, idOfLast(brought))];
  }, first);
}

function stepsOf(
  { entry, differences, isCordoned }: SettingsWay,
  deps: SettingsDeps,
  policy: SettingsPolicy,
  after: readonly string[],
): readonly Step[] {
  const { name } = entry;
  const { kube } = deps.cluster;
  const settle = (last: Step) => settleUpgrade(entry, deps, { after: [last.id] });
  const neighbours = neighboursGate([name], kube);
  const fitting = [editsGate(name, policy), ...(entry.role === 'worker' ? [workerSettingGate(name, deps)] : [])];
  if (!needsBoot(differences) && !isCordoned) {
    const bring = bringSettings(entry, deps, { after, gates: [...fitting, neighbours, deps.claim.gate] });
    return [bring, settle(bring)];
  }
  const gates = [...fitting, ...goingDownGates(entry, deps, policy), ...apiSurvivesGates(entry, deps)];
  const emptied = needsBoot(differences) ? emptyMachine(entry, deps, after) : [];
  const bring = bringSettings(entry, deps, { after: emptied.length === 0 ? after : idOfLast(emptied), gates });
  const back = settle(bring);
  const uncordon = uncordonAfterUpgrade(name, kube, [back.id]);
  return [...emptied, bring, back, uncordon, ...volumesAfterReturn(name, { spec: deps.spec, kube }, [uncordon.id])];
}

const idOfLast = (steps: readonly Step[]) => steps.slice(-1).map(({ id }) => id);

export const needsBoot = (differences: readonly Difference[]): boolean =>
  settingsIn(differences).some(({ takes }) => takes === 'reboot');

/**
 * Orders a config rollout: first the canary (by default a worker, whose loss matters least), then the control planes
 * with the etcd leader last, then the other workers.
 */
export function settingsOrder(upgradeOrder: readonly MachineSpec[], named?: string): readonly MachineSpec[] {
  const canary = upgradeOrder.find(({ name }) => name === named) ?? upgradeOrder.find(({ role }) => role === 'worker');
  return canary === undefined ? upgradeOrder : [canary, ...upgradeOrder.filter((entry) => entry !== canary)];
}
