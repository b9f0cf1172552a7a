import type { PlannedMachine, PlanView } from '../../../core/plan/plan-view.ts';
import { blocked, done, type Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureNoRotation } from '../../../rack/memory/sealed/ca-rotation.ts';
import { type Approval, askApproval } from '../../../rack/run/approve-plan.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { OpenRack, RackOptions } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import type { RackJob } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { viewGates } from '../../../rack/run/view-gates.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { announceOutage } from '../talos/announce-outage.ts';
import { etcdLeader } from '../talos/etcd-leader.ts';
import { upgradeOrder } from '../talos/upgrade-order.ts';
import type { SettingsPolicy } from '../upgrade-policy.ts';
import { irrevocableIn } from './irrevocable.ts';
import { refusalOf } from './judge-settings.ts';
import { lookAtSettings, type SettingsLook, settingsIn } from './look-at-settings.ts';
import { broughtTo, rememberSettings } from './remember-settings.ts';
import { needsBoot, settingsOrder, settingsPlan } from './settings-plan.ts';
import { type SettingsDeps, settingsDeps } from './settings-site.ts';
import { settingsWays } from './settings-ways.ts';

export interface SettingsOptions extends RackOptions, SettingsPolicy {
  /** Machine names from the rack file. Empty means all machines. */
  readonly only: readonly string[];
  readonly approval: Approval;
  readonly answerTimeout: Millis;
}

/**
 * Applies the rack file's machine config to running machines. Talos and Kubernetes versions are upgraded separately.
 */
export const bringAllSettings = (options: SettingsOptions): RackJob =>
  operate({
    async steps(rack) {
      const { spec } = options.rackFile;
      if (!rack.memory.hasCluster()) throw noCluster({ rack: spec.name });
      await ensureNoRotation(rack.secrets);
      const ways = spec.machines.map((entry) => ({ entry, differences: [], isCordoned: true }));
      return settingsPlan(ways, await settingsDeps(rack), options);
    },
    async propose(rack) {
      const { only, approval } = options;
      const deps = await settingsDeps(rack);
      const machines = machinesToChange(rack, only);
      const asked = settingsOrder(upgradeOrder(machines, { leader: await etcdLeader(rack) }), options.pace.canary);
      const looks = new Map<string, SettingsLook>();
      const early = outcomeOf(await rack.execute(lookPlan(deps, asked, { looks, timeout: options.answerTimeout })));
      if (early !== undefined) return { early };
      const ways = await settingsWays(rack, asked, looks);
      const isAllMachines = only.length === 0 && rack.orders.standing().locked.size === 0;
      const remember = rememberSettings(rack, broughtTo(machines, { isAllMachines }));
      const steps = settingsPlan(ways, deps, options);
      const plan = [...steps, { ...remember, after: steps.slice(-1).map(({ id }) => id) }];
      // Nothing to change, so there is no prompt; only record that the machines match the rack file.
      if (ways.length === 0 && !options.readOnly) await rack.execute([remember]);
      const view = await viewSettings(rack, { asked, looks, plan: ways.length === 0 ? [] : plan });
      return {
        view: await viewGates(rack, plan, view),
        ensureReady: async () => {
          const booting = ways.filter(({ differences }) => needsBoot(differences)).map(({ entry }) => entry);
          announceOutage(rack, booting, options);
          for (const { entry, differences } of ways) {
            const refusal = refusalOf(entry.name, differences, options);
            if (refusal !== undefined) throw refusal;
            const left = irrevocableIn(settingsIn(differences));
            if (left.length > 0)
              options.emit({
                type: 'plan.doubted',
                reason: `Talos cannot revert these changes automatically on ${entry.name}: ${left.join('; ')}.`,
              });
          }
          return undefined;
        },
        ask: () => askApproval(view, [], approval),
        assumed: 'flags' as const,
        plan: () => plan,
        done: `machine config applied to ${ways.map(({ entry }) => entry.name).join(', ')}`,
      };
    },
  });

/** Steps that read each machine's config into `looks`. */
const lookPlan = (
  deps: SettingsDeps,
  machines: readonly MachineSpec[],
  { looks, timeout }: { readonly looks: Map<string, SettingsLook>; readonly timeout: Millis },
): Plan =>
  machines.map((entry) => ({
    id: `answer/${entry.name}`,
    title: `Read the machine config of ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout,
    async check(_past, signal) {
      const look = await lookAtSettings(entry, deps, signal);
      if (typeof look === 'string') return blocked(look);
      looks.set(entry.name, look);
      return done;
    },
  }));

async function viewSettings(
  { options, watch }: OpenRack,
  {
    asked,
    looks,
    plan,
  }: { readonly asked: readonly MachineSpec[]; readonly looks: ReadonlyMap<string, SettingsLook>; readonly plan: Plan },
): Promise<PlanView> {
  const spec = { ...options.rackFile.spec, machines: asked };
  const view = await viewPlan({ spec, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map() }, plan);
  const withChanges = (machine: PlannedMachine): PlannedMachine => ({
    ...machine,
    changes: settingsIn(looks.get(machine.name)?.differences ?? []).map(({ what, runs, wanted }) => ({
      document: 'main',
      path: what,
      ...(runs === undefined ? {} : { before: runs }),
      ...(wanted === undefined ? {} : { after: wanted }),
    })),
  });
  return { ...view, machines: view.machines.map(withChanges), estimatedMinutes: estimatePlan(plan) };
}
