import type { PlannedMachine, PlanView } from '../../../core/plan/plan-view.ts';
import { blocked, done, type Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureNoRotation } from '../../../rack/memory/secrets/ca-rotation.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { OpenRack, RackOptions } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import type { RackJob } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { viewGates } from '../../../rack/run/view-gates.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { etcdLeader } from '../talos/etcd-leader.ts';
import { upgradeOrder } from '../talos/upgrade-order.ts';
import { warnOfOutage } from '../talos/warn-of-outage.ts';
import type { ConfigPolicy } from '../upgrade-policy.ts';
import { type ConfigDeps, configDeps } from './config-deps.ts';
import { configPlan, configRolloutOrder, needsReboot } from './config-plan.ts';
import { configTargets } from './config-targets.ts';
import { type ConfigState, configDifferences, inspectConfig } from './inspect-config.ts';
import { irreversibleEffects } from './irreversible-effects.ts';
import { manifestSteps } from './manifest-steps.ts';
import { appliedPaths, recordApplied } from './record-applied.ts';
import { validateChanges } from './validate-changes.ts';

export interface ConfigRolloutOptions extends RackOptions, ConfigPolicy {
  /** Machine names from the rack file. Empty means all machines. */
  readonly only: readonly string[];
  readonly approval: Approval;
  readonly answerTimeout: Millis;
}

/**
 * Applies the rack file's machine config to running machines. Talos and Kubernetes versions are upgraded separately.
 */
export const rollOutConfig = (options: ConfigRolloutOptions): RackJob =>
  operate({
    async steps(rack) {
      const { spec } = options.rackFile;
      if (!rack.memory.hasCluster()) throw noCluster({ rack: spec.name });
      await ensureNoRotation(rack.secrets);
      const targets = spec.machines.map((entry) => ({ entry, differences: [], isCordoned: true }));
      return configPlan(targets, await configDeps(rack), options);
    },
    async propose(rack) {
      const { only, approval } = options;
      const deps = await configDeps(rack);
      const machines = machinesToChange(rack, only);
      const requestedMachines = configRolloutOrder(
        upgradeOrder(machines, { leader: await etcdLeader(rack) }),
        options.pace.canary,
      );
      const states = new Map<string, ConfigState>();
      const early = outcomeOf(
        await rack.execute(inspectPlan(deps, requestedMachines, { states, timeout: options.answerTimeout })),
      );
      if (early !== undefined) return { early };
      const targets = await configTargets(rack, requestedMachines, states);
      const isAllMachines = only.length === 0 && rack.orders.standing().locked.size === 0;
      const remember = recordApplied(rack, appliedPaths(machines, { isAllMachines }));
      const applied = configPlan(targets, deps, options);
      const sync = await manifestSteps(rack, requestedMachines, targets);
      const first = applied.length === 0 && sync.length > 0 ? [deps.claim.step] : applied;
      const steps = [...first, ...sync.map((step) => ({ ...step, after: first.slice(-1).map(({ id }) => id) }))];
      const plan = [...steps, { ...remember, after: steps.slice(-1).map(({ id }) => id) }];
      // Nothing to change, so there is no prompt; only record that the machines match the rack file.
      if (steps.length === 0 && !options.readOnly) await rack.execute([remember]);
      const view = await viewConfigPlan(rack, {
        requestedMachines,
        states,
        plan: steps.length === 0 ? [] : plan,
      });
      return {
        view: await viewGates(rack, plan, view),
        ensureReady: async () => {
          const booting = targets.filter(({ differences }) => needsReboot(differences)).map(({ entry }) => entry);
          warnOfOutage(rack, booting, options);
          for (const { entry, differences } of targets) {
            const refusal = validateChanges(entry.name, differences, options);
            if (refusal !== undefined) throw refusal;
            const irreversible = irreversibleEffects(configDifferences(differences));
            if (irreversible.length > 0)
              options.emit({
                type: 'plan.doubted',
                reason: `Talos cannot revert these changes automatically on ${entry.name}: ${irreversible.join('; ')}.`,
              });
          }
          return undefined;
        },
        approve: () => requestApproval(view, [], approval),
        assumed: 'flags' as const,
        plan: () => plan,
        done:
          targets.length === 0
            ? 'the bootstrap manifests match the machine config'
            : `machine config applied to ${targets.map(({ entry }) => entry.name).join(', ')}`,
      };
    },
  });

/** Steps that read each machine's config into `states`. */
const inspectPlan = (
  deps: ConfigDeps,
  machines: readonly MachineSpec[],
  { states, timeout }: { readonly states: Map<string, ConfigState>; readonly timeout: Millis },
): Plan =>
  machines.map((entry) => ({
    id: `answer/${entry.name}`,
    title: `Read the machine config of ${entry.name}`,
    machine: entry.name,
    after: [],
    timeout,
    async check(_past, signal) {
      const state = await inspectConfig(entry, deps, signal);
      if (typeof state === 'string') return blocked(state);
      states.set(entry.name, state);
      return done;
    },
  }));

async function viewConfigPlan(
  { options, watch }: OpenRack,
  {
    requestedMachines,
    states,
    plan,
  }: {
    readonly requestedMachines: readonly MachineSpec[];
    readonly states: ReadonlyMap<string, ConfigState>;
    readonly plan: Plan;
  },
): Promise<PlanView> {
  const spec = { ...options.rackFile.spec, machines: requestedMachines };
  const view = await viewPlan({ spec, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map() }, plan);
  const withChanges = (machine: PlannedMachine): PlannedMachine => ({
    ...machine,
    changes: configDifferences(states.get(machine.name)?.differences ?? []).map(({ what, runs, wanted }) => ({
      document: 'main',
      path: what,
      ...(runs === undefined ? {} : { before: runs }),
      ...(wanted === undefined ? {} : { after: wanted }),
    })),
  });
  return { ...view, machines: view.machines.map(withChanges), estimatedMinutes: estimatePlan(plan) };
}
