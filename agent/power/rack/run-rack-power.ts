import type { ExitCode } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { requirePowerControl } from '../../../rack/power/require-power-control.ts';
import { shutDownThroughTalos } from '../../../rack/power/shut-down-through-talos.ts';
import { type Approval, requestApproval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate, type Proposal } from '../../../rack/run/operate.ts';
import { runOnRack } from '../../../rack/run/run-on-rack.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import { mayHaveVolumes } from '../../disruption/volumes/check-volumes-after-reboot.ts';
import { waitForReplicas } from '../../disruption/volumes/wait-for-replicas.ts';
import { isKubernetesReachable } from '../../disruption/without-kubernetes.ts';
import { backupDeps } from '../../etcd/backup/backup-deps.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { removedMachineFor } from '../../node/returned/removed-machine-for.ts';
import { isQuiesced } from './is-quiesced.ts';
import { rackOffPlan, rackOnPlan, type SwitchedMachine } from './rack-plans.ts';
import { describePodLosses } from './release-volumes.ts';

export interface RackPowerOptions extends RackOptions {
  readonly direction: 'on' | 'off';
  readonly approval: Approval;
}

/** Powers a whole rack off or on, in an order that loses no data. Never throws. */
export const runRackPower = (options: RackPowerOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, (complete) =>
    operate({
      // Listed so that the operator can override its gate.
      steps: async ({ cluster }) => [waitForReplicas('volumes-whole', { kube: cluster.kube, after: [] })],
      propose: (rack) => propose(rack, complete),
    }),
  );

async function propose(rack: OpenRack, { direction, approval }: RackPowerOptions): Promise<Proposal<unknown>> {
  const { options, cluster, ports, claim, watch } = rack;
  const { spec } = options.rackFile;
  // Removed machines are no longer part of the rack and must not be powered on.
  const machines = spec.machines.filter((entry) => removedMachineFor(rack, entry) === undefined);
  const switched: SwitchedMachine[] = [];
  for (const entry of machines) {
    const graceful = { shutDown: shutDownThroughTalos(cluster, entry), emit: options.emit };
    switched.push({ entry, power: requirePowerControl(entry, await rack.power(entry)), graceful });
  }
  const isKubeReachable = direction === 'off' && (await isKubernetesReachable(rack));
  const leader = direction === 'off' ? await leaderAmong(rack, machines) : undefined;
  const those = (role: MachineSpec['role']) => switched.filter(({ entry }) => entry.role === role);
  const plan = {
    ...{ kube: cluster.kube, clock: ports.clock, workers: those('worker') },
    controlPlanes: those('controlplane').toSorted(
      (one, other) => Number(one.entry.name === leader) - Number(other.entry.name === leader),
    ),
  };
  const isPrepared = isKubeReachable && (await isQuiesced(plan, options.stop));
  const planNow = () => {
    if (direction === 'on') return rackOnPlan(plan, mayHaveVolumes(spec));
    if (!isKubeReachable || isPrepared) return rackOffPlan(plan, undefined);
    return rackOffPlan(plan, [backupStep({ ...backupDeps(rack), after: [] }), claim.step]);
  };
  const view = await viewPlan(
    { spec: { ...spec, machines }, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map() },
    planNow(),
  );
  return {
    view,
    async ensureReady() {
      if (!isKubeReachable || isPrepared) return undefined;
      const names = machines.map(({ name }) => name);
      const losses = await cluster.kube((client) => describePodLosses(client, names, options.stop));
      for (const reason of losses) options.emit({ type: 'plan.doubted', reason });
      return undefined;
    },
    async approve() {
      if (direction === 'on') return 'nobody';
      // Without Kubernetes, active writers are unknown and no backup is taken, so the rack name has to be typed.
      return isKubeReachable
        ? requestApproval(view, [], approval)
        : requestApproval(view, [spec.name], approval, 'powers off, while Kubernetes is unreachable,');
    },
    assumed: undefined,
    plan: planNow,
    done:
      direction === 'off' ? `${spec.name} is powered off` : `${spec.name} is powered on, and its nodes are schedulable`,
    ...(direction === 'off' ? { next: 'rackwright rack on' } : {}),
  };
}

/** Finds the etcd leader, which is powered off last to avoid extra elections. */
async function leaderAmong(
  { cluster, options }: OpenRack,
  machines: readonly MachineSpec[],
): Promise<string | undefined> {
  const controlPlanes = machines.filter(({ role }) => role === 'controlplane');
  const leads = await Promise.all(
    controlPlanes.map((entry) =>
      cluster
        .talos(entry, (client) => client.etcdStatus({ signal: options.stop }))
        .then(
          ({ leader, memberId }) => leader === memberId,
          () => false,
        ),
    ),
  );
  return controlPlanes[leads.indexOf(true)]?.name;
}
