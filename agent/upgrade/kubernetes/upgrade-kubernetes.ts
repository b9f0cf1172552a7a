import type { PlannedMachine, PlanView } from '../../../core/plan/plan-view.ts';
import { blocked, done, type Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { requestApproval } from '../../../rack/run/approve-plan.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import { installedMachines } from '../../../rack/run/installed-machines.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import type { RackJob } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf } from '../../../rack/run/run-outcome.ts';
import { viewGates } from '../../../rack/run/view-gates.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import type { ComponentImages } from '../../../talos/index.ts';
import { inspectManifests, type ManifestState } from '../../status/drift/inspect-manifests.ts';
import { configDeps } from '../config/config-deps.ts';
import { recordApplied } from '../config/record-applied.ts';
import type { ConfigRolloutOptions } from '../config/roll-out-config.ts';
import { etcdLeader } from '../talos/etcd-leader.ts';
import { upgradeOrder } from '../talos/upgrade-order.ts';
import { isAssumed, type UpgradePart } from '../upgrade-parts.ts';
import type { KubernetesPolicy } from '../upgrade-policy.ts';
import { deprecatedFault, removedApisInUse } from './deprecated-apis-gate.ts';
import { ensureSupported } from './ensure-supported.ts';
import { inspectKubernetes, type KubernetesState } from './inspect-kubernetes.ts';
import { releaseOf } from './kubernetes-component.ts';
import type { KubernetesDeps } from './kubernetes-deps.ts';
import { kubernetesPlan } from './kubernetes-plan.ts';
import { manifestWarnings } from './manifest-warnings.ts';
import { removedFlagsGate } from './removed-flags-gate.ts';
import { readVersions } from './skew-gate.ts';
import { ensureKubernetesPath, ensureSkew, type RunningVersions } from './version-skew.ts';

export interface KubernetesOptions extends ConfigRolloutOptions, KubernetesPolicy {
  /** The parts that the same run upgrades first. A dry run assumes that they are done. */
  readonly before?: readonly UpgradePart[];
}

/** Upgrades Kubernetes to the version in the rack file: the control planes one at a time, then the kubelets. */
export const upgradeKubernetes = (options: KubernetesOptions): RackJob =>
  operate({
    async steps(rack) {
      const { spec } = options.rackFile;
      if (!rack.memory.hasCluster()) throw noCluster({ rack: spec.name });
      // All steps are idempotent, so `--retry` applies to none. The gate is listed for `--override`.
      return [{ ...rack.claim.step, gates: [removedFlagsGate([])] }];
    },
    async propose(rack) {
      const { only, approval, answerTimeout: timeout, rackFile } = options;
      const { version } = rackFile.spec.kubernetes;
      const isAllMachines = only.length === 0;
      const isOpen = (step: string) => rack.journal.pastOf(step).uncertain;
      const controlPlanes = installedMachines(rack, []).filter(({ role }) => role === 'controlplane');
      const deps: KubernetesDeps = { ...(await configDeps(rack)), controlPlanes, isOpen };
      const requestedMachines = upgradeOrder(machinesToChange(rack, only), { leader: await etcdLeader(rack) });
      const seen: Inspection = { states: new Map(), versions: undefined, manifests: undefined };
      const early = outcomeOf(
        await rack.execute(inspectPlan(deps, { requestedMachines, controlPlanes, seen, timeout })),
      );
      if (early !== undefined) return { early };
      const targets = requestedMachines
        .map((entry) => ({
          entry,
          images: selectedComponents(seen.states.get(entry.name)?.wanted ?? {}, { isAllMachines }),
        }))
        .filter(({ images }) => Object.keys(images).length > 0);
      const remember = recordApplied(rack, (path) => path.startsWith('kubernetes.'));
      // If nothing has to change, there is no prompt; only record that the machines match the rack file.
      const isAll = isAllMachines && rack.orders.standing().locked.size === 0;
      if (targets.length === 0 && isAll && !options.readOnly) await rack.execute([remember]);
      const { behind = [] } = seen.manifests ?? {};
      for (const reason of manifestWarnings(seen.manifests)) options.emit({ type: 'plan.doubted', reason });
      const hasOutdatedManifests = behind.length > 0 && isAllMachines;
      const flagsGate = removedFlagsGate(
        targets.map(({ entry: { name }, images }) => ({ name, images, config: seen.states.get(name)?.config ?? '' })),
      );
      const steps = kubernetesPlan(targets, deps, options, { hasOutdatedManifests, componentGates: [flagsGate] });
      const last = steps.slice(-1).map(({ id }) => id);
      const plan = steps.length === 0 || !isAll ? steps : [...steps, { ...remember, after: last }];
      const view = await viewKubernetes(rack, { requestedMachines, states: seen.states, plan });
      return {
        view: await viewGates(rack, plan, view),
        ensureReady: async () => {
          const { versions = { apiServers: [], kubelets: [] } } = seen;
          ensureKubernetesPath(versions.apiServers, version);
          for (const { name } of isAllMachines ? controlPlanes.slice(0, 1) : requestedMachines)
            ensureSkew({ part: isAllMachines ? 'kube-apiserver' : 'kubelet', on: name, to: version }, versions);
          for (const [name, { observation }] of isAssumed('os', options) ? [] : seen.states)
            ensureSupported(name, observation.version, version);
          const flags = await flagsGate.check(undefined, options.stop);
          if (flags.kind === 'stop' && options.gateOverrides?.has(flagsGate.id) !== true) throw flags.fault;
          const uses = await removedApisInUse(version, controlPlanes, deps.cluster, options.stop);
          if (uses.length > 0 && options.deprecatedBecause === undefined) throw deprecatedFault(version, uses);
          return undefined;
        },
        approve: () => requestApproval(view, [], approval),
        assumed: 'flags' as const,
        plan: () => plan,
        done: `Kubernetes ${version} runs on ${targets.map(({ entry }) => entry.name).join(', ') || 'all machines'}`,
      };
    },
  });

/** The control plane is only upgraded as a whole, so `--machine` upgrades only kubelets. */
const selectedComponents = (
  images: ComponentImages,
  { isAllMachines }: { readonly isAllMachines: boolean },
): ComponentImages =>
  isAllMachines ? images : Object.fromEntries(Object.entries(images).filter(([part]) => part === 'kubelet'));

interface Inspection {
  manifests: ManifestState | undefined;
  readonly states: Map<string, KubernetesState>;
  versions: RunningVersions | undefined;
}

/** Steps that read the running versions from Kubernetes and from each machine into `seen`. */
const inspectPlan = (
  deps: KubernetesDeps,
  {
    requestedMachines,
    controlPlanes,
    seen,
    timeout,
  }: {
    readonly requestedMachines: readonly MachineSpec[];
    readonly controlPlanes: readonly MachineSpec[];
    readonly seen: Inspection;
    readonly timeout: Millis;
  },
): Plan => [
  {
    id: 'answer/kubernetes',
    title: 'Read the running Kubernetes versions',
    after: [],
    timeout,
    async check(_past, signal) {
      seen.versions = await readVersions(controlPlanes, deps.cluster, signal);
      const [first] = controlPlanes;
      if (first !== undefined) seen.manifests = await inspectManifests(first, deps.cluster, signal);
      return done;
    },
  },
  ...requestedMachines.map((entry) => ({
    id: `answer/${entry.name}`,
    title: `Read the Kubernetes images of ${entry.name}`,
    machine: entry.name,
    after: ['answer/kubernetes'],
    timeout,
    async check(_past: unknown, signal: AbortSignal) {
      const state = await inspectKubernetes(entry, deps, signal);
      if (typeof state === 'string') return blocked(state);
      seen.states.set(entry.name, state);
      return done;
    },
  })),
];

async function viewKubernetes(
  { options, watch }: OpenRack,
  {
    requestedMachines,
    states,
    plan,
  }: {
    readonly requestedMachines: readonly MachineSpec[];
    readonly states: ReadonlyMap<string, KubernetesState>;
    readonly plan: Plan;
  },
): Promise<PlanView> {
  const spec = { ...options.rackFile.spec, machines: requestedMachines };
  const view = await viewPlan({ spec, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map() }, plan);
  const withChanges = (machine: PlannedMachine): PlannedMachine => {
    const { has = {}, wanted = {} } = states.get(machine.name) ?? {};
    const changes = Object.entries(wanted).map(([part, image]) => ({
      document: 'kubernetes',
      path: part,
      ...(has[part] === undefined ? {} : { before: releaseOf(has[part]) }),
      after: releaseOf(image),
    }));
    return { ...machine, changes };
  };
  return { ...view, machines: view.machines.map(withChanges), estimatedMinutes: estimatePlan(plan) };
}
