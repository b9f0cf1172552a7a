import type { ExitCode } from '../../../core/fault.ts';
import { evaluateGates, type Gate } from '../../../core/plan/gate.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { runsTarget, systemName, systemOf, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import { rollbackStepId } from '../../../rack/memory/machine-history.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { type Proposal, runProposal } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { hasBootEntries, readBootEntries } from '../../../talos/index.ts';
import { uncordonNode } from '../../disruption/cordon.ts';
import { warnOfEvictions } from '../../disruption/drain/warn-of-evictions.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { drbdGate } from '../../disruption/gates/drbd-gate.ts';
import { nodesReadyGate } from '../../disruption/gates/workloads/nodes-ready-gate.ts';
import { takeNodeDown } from '../../disruption/take-node-down.ts';
import { uncordonOnExit } from '../../disruption/uncordon-on-exit.ts';
import { checkVolumesAfterReboot } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { waitHealthy } from '../../disruption/wait-healthy.ts';
import { isKubernetesReachable } from '../../disruption/without-kubernetes.ts';
import { inspectMachines, type ObservedMachine } from '../talos/inspect-machines.ts';
import { upgradeDeps } from '../talos/upgrade-deps.ts';
import { downgradeMachineConfig } from './downgrade-machine-config.ts';
import { proposeBootMenu } from './propose-boot-menu.ts';
import { remainingQuorumGate } from './remaining-quorum-gate.ts';
import { rollBackTalos } from './roll-back-talos.ts';
import { rollbackGates } from './rollback-gates.ts';
import { type RollbackRoute, rollbackRoute } from './rollback-route.ts';

export interface RollbackOptions extends RackOptions, DisruptionPolicy {
  /** The machine's name in the rack file. */
  readonly machine: string;
  /** `--boot-menu`: the machine is unreachable, so select the previous version in its boot menu first. */
  readonly usesBootMenu: boolean;
  readonly approval: Approval;
  readonly answerTimeout: Millis;
}

/**
 * Rolls one machine back to the Talos version it had before its upgrade, and waits until it is healthy. Never throws.
 */
export const runRollback = (given: RollbackOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(given, ports, (options) => uncordonOnExit(rollback(options)));

export const rollback = (options: RollbackOptions): RackJob => {
  const entry = ensureMachine(options.rackFile.spec, options.machine);
  const { name } = entry;
  return {
    acceptsTalosconfig: true,
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
      return rollbackPlan(rack, entry, options, { route: unknownRoute(options), isKubeReachable: true });
    },
    async work(rack) {
      const first = options.usesBootMenu
        ? await proposeBootMenu(rack, entry, { approval: options.approval, gates: etcdGates(rack, entry, options) })
        : undefined;
      const booted = first && (await runProposal(rack, first));
      if (booted !== undefined && booted.kind !== 'done') return booted;
      const inspectOptions = { only: [name], answerTimeout: options.answerTimeout };
      const seen = await inspectMachines(rack, inspectOptions);
      if ('early' in seen) return seen.early;
      const [machine] = seen;
      if (machine === undefined) return { kind: 'shown', steps: 0 };
      const outcome = await runProposal(rack, await proposeRollback(rack, machine, options));
      if (outcome.kind !== 'done') return outcome;
      const now = await inspectMachines(rack, inspectOptions);
      return 'early' in now ? now.early : { kind: 'done', what: await describeNow(rack, now) };
    },
  };
};

/** A route for listing the steps and gates before the machine has been read. */
function unknownRoute({ rackFile }: RollbackOptions): RollbackRoute {
  const { version } = rackFile.spec.talos;
  return { from: { version, name: version }, to: undefined, isBack: false };
}

async function proposeRollback(
  rack: OpenRack,
  { entry, observation }: ObservedMachine,
  options: RollbackOptions,
): Promise<Proposal<undefined>> {
  const { name } = entry;
  const { cluster, journal } = rack;
  const { stop: signal, emit, gateOverrides = new Map() } = options;
  const entries = await cluster.talos(entry, (client) => readBootEntries(client, { signal }));
  const isKubeReachable = await isKubernetesReachable(rack);
  const node = isKubeReachable
    ? await cluster.kube((client) => client.get('v1', 'Node', name, undefined, signal))
    : undefined;
  const route = rollbackRoute(journal, name, { observation, entries, node });
  const { from, to, isBack } = route;
  const plan = rollbackPlan(rack, entry, options, { route, isKubeReachable });
  const spec = { ...options.rackFile.spec, machines: [entry] };
  const viewed = await viewPlan(
    { spec, rack: rack.watch.rack(), disks: new Map(), checks: [], blocked: new Map() },
    plan,
  );
  const after = to?.name ?? 'the previous version';
  const changes = after === from.name ? [] : [{ document: 'system', path: 'Talos', before: from.name, after }];
  const machines = viewed.machines.map((machine) => ({ ...machine, changes }));
  const view = { ...viewed, machines, estimatedMinutes: estimatePlan(plan) };
  const warn = (reason: string) => emit({ type: 'plan.doubted', reason });
  return {
    view,
    async ensureReady() {
      if (isBack) {
        if (!hasBootEntries(entries))
          warn(
            `${name} already runs Talos ${from.name} and is not rebooted. If that was selected in the GRUB menu, the other version is still the default: run talosctl rollback before the next reboot or upgrade.`,
          );
        return undefined;
      }
      if (to === undefined)
        warn(`The local journal has no upgrade of ${name} to Talos ${from.name}, so it may have no previous version.`);
      const gates = rollbackGates(entry, route, { spec: options.rackFile.spec, cluster });
      const answer = await evaluateGates(
        gates.filter(({ id }) => !gateOverrides.has(id)),
        undefined,
        signal,
      );
      if (answer.kind === 'stop') throw answer.fault;
      if (isKubeReachable) await warnOfEvictions(rack, [entry]);
      return undefined;
    },
    async approve() {
      const past = journal.pastOf(rollbackStepId(name));
      if (past.uncertain) return;
      const by = await requestApproval(view, [], options.approval);
      if (past.confirmed) await rack.memory.allowRollback(name, `rolled back again, approved by ${by}`);
    },
    assumed: undefined,
    plan: () => plan,
    done: name,
  };
}

function etcdGates(
  { cluster, options }: OpenRack,
  { name, role }: MachineSpec,
  policy: DisruptionPolicy,
): readonly Gate[] {
  const others = options.rackFile.spec.machines.filter((one) => one.role === 'controlplane' && one.name !== name);
  const queryOtherMembers =
    others.length === 0 ? undefined : (signal: AbortSignal) => cluster.etcdCluster(others, signal);
  return role === 'controlplane'
    ? [remainingQuorumGate({ name, queryOtherMembers, outageBecause: policy.outageBecause })]
    : [];
}

function rollbackPlan(
  rack: OpenRack,
  entry: MachineSpec,
  policy: DisruptionPolicy,
  { isKubeReachable, route }: { readonly isKubeReachable: boolean; readonly route: RollbackRoute },
): Plan {
  const { name } = entry;
  const deps = upgradeDeps(rack);
  const { spec, cluster, claim, find, clock, journal } = deps;
  const { kube, talos } = cluster;
  const returnToService = (after: readonly string[]) => {
    const settle = waitHealthy(entry, deps, { after });
    const uncordon = uncordonNode(name, kube, [settle.id], { isRepaired: true });
    return [settle, uncordon, ...checkVolumesAfterReboot(name, { spec, kube }, [uncordon.id])];
  };
  if (route.isBack) return returnToService([]);
  const inKubernetes = isKubeReachable
    ? [drbdGate({ name, kube, clock, offlineBecause: policy.offlineBecause }), nodesReadyGate([name], kube), claim.gate]
    : [];
  const back = rollBackTalos({
    entry,
    talos,
    find,
    route,
    journal,
    gates: [...rollbackGates(entry, route, deps), ...inKubernetes, ...etcdGates(rack, entry, policy)],
  });
  const steps = [...downgradeMachineConfig(entry, route, deps), back];
  const down = isKubeReachable
    ? [claim.step, ...takeNodeDown(entry, deps, { after: [claim.step.id], steps, gates: [], mayBeNotReady: true })]
    : inSequence(steps);
  return [...down, ...returnToService([back.id])];
}

/** Describes the version and default boot entry that the machine reports. */
async function describeNow(
  { cluster, options }: OpenRack,
  seen: Exclude<Awaited<ReturnType<typeof inspectMachines>>, { early: unknown }>,
): Promise<string> {
  const [machine] = seen;
  if (machine === undefined) return 'nothing';
  const { entry, observation } = machine;
  const { next } = await cluster.talos(entry, (client) => readBootEntries(client, { signal: options.stop }));
  const target = upgradeTarget(options.rackFile.spec, entry);
  const warning = runsTarget(observation, target)
    ? ''
    : `. The rack file still specifies ${systemName(target)}: revert talos.version, or the next upgrade will install it again`;
  const boots = next === undefined ? '' : `; its default boot entry is ${next}`;
  return `${entry.name} runs Talos ${systemName(systemOf(observation))}${boots}${warning}`;
}
