import type { ExitCode } from '../../../core/fault.ts';
import type { Gate } from '../../../core/plan/gate.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { runsTarget, systemName, systemOf, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import { rollbackStepId, upgradeStepId } from '../../../rack/memory/machine-history.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { readBootEntries } from '../../../talos/index.ts';
import { uncordonNode } from '../../disruption/cordon.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { drbdGate } from '../../disruption/gates/drbd-gate.ts';
import { nodesReadyGate } from '../../disruption/gates/workloads/nodes-ready-gate.ts';
import { takeNodeDown } from '../../disruption/take-node-down.ts';
import { uncordonOnExit } from '../../disruption/uncordon-on-exit.ts';
import { checkVolumesAfterReboot } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { waitHealthy } from '../../disruption/wait-healthy.ts';
import { isKubernetesReachable } from '../../disruption/without-kubernetes.ts';
import { inspectMachines } from '../talos/inspect-machines.ts';
import { upgradeDeps } from '../talos/upgrade-deps.ts';
import { proposeBootMenu } from './propose-boot-menu.ts';
import { remainingQuorumGate } from './remaining-quorum-gate.ts';
import { rollBackTalos } from './roll-back-talos.ts';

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

const rollback = (options: RollbackOptions): RackJob => {
  const entry = ensureMachine(options.rackFile.spec, options.machine);
  const { name } = entry;
  return {
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: options.rackFile.spec.name });
      return rollbackPlan(rack, entry, options, { isBack: false, isKubeReachable: true });
    },
    async work(rack) {
      const first = options.usesBootMenu
        ? await proposeBootMenu(rack, entry, { approval: options.approval, gates: etcdGates(rack, entry, options) })
        : undefined;
      const booted = first && (await runProposal(rack, first));
      if (booted !== undefined && booted.kind !== 'done') return booted;
      const looked = { only: [name], answerTimeout: options.answerTimeout };
      const seen = await inspectMachines(rack, looked);
      if ('early' in seen) return seen.early;
      const isBack = await defaultsToPreviousVersion(rack, entry);
      const plan = rollbackPlan(rack, entry, options, { isBack, isKubeReachable: await isKubernetesReachable(rack) });
      const spec = { ...options.rackFile.spec, machines: [entry] };
      const viewed = { spec, rack: rack.watch.rack(), disks: new Map(), checks: [], blocked: new Map() };
      const view = { ...(await viewPlan(viewed, plan)), estimatedMinutes: estimatePlan(plan) };
      const outcome = await runProposal(rack, {
        view,
        async ask() {
          const past = rack.journal.pastOf(rollbackStepId(name));
          if (past.uncertain) return;
          const by = await requestApproval(view, [], options.approval);
          if (past.confirmed) await rack.memory.allowRollback(name, `rolled back again, approved by ${by}`);
        },
        assumed: undefined,
        plan: () => plan,
        done: name,
      });
      if (outcome.kind !== 'done') return outcome;
      const now = await inspectMachines(rack, looked);
      return 'early' in now ? now.early : { kind: 'done', what: await describeNow(rack, now) };
    },
  };
};

function etcdGates(
  { cluster, options }: OpenRack,
  { name, role }: MachineSpec,
  policy: DisruptionPolicy,
): readonly Gate[] {
  const others = options.rackFile.spec.machines.filter((one) => one.role === 'controlplane' && one.name !== name);
  const askOthers = others.length === 0 ? undefined : (signal: AbortSignal) => cluster.etcdCluster(others, signal);
  return role === 'controlplane' ? [remainingQuorumGate({ name, askOthers, outageBecause: policy.outageBecause })] : [];
}

function rollbackPlan(
  rack: OpenRack,
  entry: MachineSpec,
  policy: DisruptionPolicy,
  { isKubeReachable, isBack }: { readonly isKubeReachable: boolean; readonly isBack: boolean },
): Plan {
  const { name } = entry;
  const deps = upgradeDeps(rack);
  const { spec, cluster, claim, find, clock } = deps;
  const { kube, talos } = cluster;
  const returnToService = (after: readonly string[]) => {
    const settle = waitHealthy(entry, deps, { after });
    const uncordon = uncordonNode(name, kube, [settle.id], { isRepaired: true });
    return [settle, uncordon, ...checkVolumesAfterReboot(name, { spec, kube }, [uncordon.id])];
  };
  if (isBack) return returnToService([]);
  const inKubernetes = isKubeReachable
    ? [drbdGate({ name, kube, clock, offlineBecause: policy.offlineBecause }), nodesReadyGate([name], kube), claim.gate]
    : [];
  const back = rollBackTalos({
    entry,
    talos,
    find,
    after: [],
    gates: [...inKubernetes, ...etcdGates(rack, entry, policy)],
  });
  const down = isKubeReachable
    ? [
        claim.step,
        ...takeNodeDown(entry, deps, { after: [claim.step.id], steps: [back], gates: [], mayBeNotReady: true }),
      ]
    : [back];
  return [...down, ...returnToService([back.id])];
}

/**
 * Whether the previous version is already the default boot entry, set by Talos or by an interrupted rollback. Another
 * rollback would then select the broken version.
 */
async function defaultsToPreviousVersion(
  { cluster, journal, options }: OpenRack,
  entry: MachineSpec,
): Promise<boolean> {
  const { next } = await cluster.talos(entry, (client) => readBootEntries(client, { signal: options.stop }));
  const isUnderWay = journal.pastOf(rollbackStepId(entry.name)).uncertain;
  const before = journal.pastOf(upgradeStepId(entry.name)).memory?.['entry'];
  return !isUnderWay && next !== undefined && next.toLowerCase() === before?.toLowerCase();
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
  const target = upgradeTarget(options.rackFile.spec);
  const warning = runsTarget(observation, target)
    ? ''
    : `. The rack file still specifies ${systemName(target)}: revert talos.version, or the next upgrade will install it again`;
  const boots = next === undefined ? '' : `; its default boot entry is ${next}`;
  return `${entry.name} runs Talos ${systemName(systemOf(observation))}${boots}${warning}`;
}
