import type { Gate } from '../../../core/plan/gate.ts';
import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ComponentImages } from '../../../talos/index.ts';
import { etcdHealthGate } from '../../disruption/gates/etcd-health-gate.ts';
import { nodesReadyGate } from '../../disruption/gates/workloads/nodes-ready-gate.ts';
import { waitHealthy } from '../../disruption/wait-healthy.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { soakSteps, windowSteps } from '../talos/upgrade-plan.ts';
import type { KubernetesPolicy } from '../upgrade-policy.ts';
import { deprecatedApisGate } from './deprecated-apis-gate.ts';
import {
  componentStepId,
  controlPlaneComponents,
  type KubernetesComponent,
  releaseOf,
} from './kubernetes-component.ts';
import type { KubernetesDeps } from './kubernetes-deps.ts';
import { peersReadyGate } from './peers-ready-gate.ts';
import { prePullImages } from './pre-pull-images.ts';
import { skewGate } from './skew-gate.ts';
import { syncManifests } from './sync-manifests.ts';
import { type ComponentUpgrade, upgradeComponent } from './upgrade-component.ts';

/** A machine and the target images of its outdated components. */
export interface KubernetesTarget {
  readonly entry: MachineSpec;
  readonly images: ComponentImages;
}

/**
 * Pre-pulls the images on all machines, then upgrades one component at a time on one machine at a time: the API
 * servers, the other control plane components, then the kubelets, starting with a worker. The first machine of each
 * component acts as a canary and must stay healthy for 30 s.
 */
export function kubernetesPlan(
  targets: readonly KubernetesTarget[],
  deps: KubernetesDeps,
  policy: KubernetesPolicy,
  {
    hasOutdatedManifests = false,
    componentGates = [],
  }: { readonly hasOutdatedManifests?: boolean; readonly componentGates?: readonly Gate[] } = {},
): Plan {
  const [manifestSource] = deps.controlPlanes;
  if (manifestSource === undefined || (targets.length === 0 && !hasOutdatedManifests)) return [];
  const { step: claim } = deps.claim;
  const pulls = targets.map(({ entry, images }) => ({ ...prePullImages(entry, images, deps), after: [claim.id] }));
  const controlPlanes = targets.filter(({ entry }) => entry.role === 'controlplane');
  const isCanary = ({ entry }: KubernetesTarget) => entry.name === policy.pace.canary;
  const canary = targets.find(isCanary) ?? targets.find(({ entry }) => entry.role === 'worker');
  const steps = [
    ...controlPlaneComponents.flatMap((part) =>
      stepsOf(part, withFirst(controlPlanes.find(isCanary), controlPlanes), deps, policy, componentGates),
    ),
    syncManifests('kube-proxy', manifestSource, deps.cluster, [deps.claim.gate]),
    ...stepsOf('kubelet', withFirst(canary, targets), deps, policy, componentGates),
    syncManifests('rest', manifestSource, deps.cluster, [deps.claim.gate]),
  ];
  const begin = pulls.length === 0 ? [claim] : pulls;
  const before = (at: number) => (at === 0 ? begin : steps.slice(at - 1, at)).map(({ id }) => id);
  return [claim, ...pulls, ...steps.map((step, at) => ({ ...step, after: before(at) }))];
}

const withFirst = (first: KubernetesTarget | undefined, targets: readonly KubernetesTarget[]) =>
  first === undefined ? targets : [first, ...targets.filter((target) => target !== first)];

/** The steps that upgrade one component on every machine where it is outdated. */
function stepsOf(
  part: KubernetesComponent,
  targets: readonly KubernetesTarget[],
  deps: KubernetesDeps,
  policy: KubernetesPolicy,
  componentGates: readonly Gate[],
): readonly Step[] {
  // A machine whose component did not come up goes first, because the gates of all others wait for it.
  const unfinished = targets.find(({ entry }) => deps.isOpen(componentStepId(part, entry.name)));
  const outdated = withFirst(unfinished, targets).flatMap(({ entry, images: { [part]: image } }) =>
    image === undefined ? [] : [{ entry, image }],
  );
  return outdated.flatMap(({ entry, image }, at) => {
    const upgrade = upgradeComponent({ entry, part, image }, deps, [
      ...gatesOf({ entry, part, image }, deps, policy),
      ...componentGates,
    ]);
    const named = (kind: string) => (step: Step) => ({ ...step, id: `${kind}/${upgrade.id}` });
    const window = windowSteps(
      entry,
      { clock: deps.clock, wasStarted: () => deps.isOpen(upgrade.id) },
      policy.pace,
      [],
    ).map(named('window'));
    // kube-proxy does not change until its manifest is applied.
    if (part === 'kube-proxy') return [...window, upgrade];
    // A newer API server may store data that an older one cannot read.
    const backup = at === 0 && part === 'kube-apiserver' ? [backupStep({ ...deps.backup, after: [] })] : [];
    const settle = at === 0 ? [waitHealthy(entry, deps, { after: [] })].map(named('settle')) : [];
    const soak = at === outdated.length - 1 ? [] : soakSteps(entry, deps, policy.pace, []).map(named('soak'));
    return [...window, ...backup, upgrade, ...settle, ...soak];
  });
}

function gatesOf(
  { entry: { name, role }, part, image }: ComponentUpgrade,
  deps: KubernetesDeps,
  policy: KubernetesPolicy,
): readonly Gate[] {
  const to = releaseOf(image);
  const { controlPlanes, cluster, claim, queryEtcd, clock } = deps;
  const others = controlPlanes.filter((one) => one.name !== name);
  const isPod = part !== 'kubelet' && part !== 'kube-proxy';
  return [
    skewGate({ part, on: name, to }, controlPlanes, cluster),
    ...(part === 'kube-apiserver' ? [deprecatedApisGate(to, policy, controlPlanes, cluster)] : []),
    ...(isPod ? [peersReadyGate(part, others, cluster)] : []),
    ...(role === 'controlplane'
      ? [etcdHealthGate({ what: `The upgrade of ${part} to ${to} on ${name}`, queryEtcd, clock })]
      : []),
    nodesReadyGate([name], cluster.kube),
    claim.gate,
  ];
}
