import type { Gate } from '../../../core/plan/gate.ts';
import type { Plan, Step } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { PartImages } from '../../../talos/index.ts';
import { etcdHealthGate } from '../../disruption/gates/etcd-health.ts';
import { neighboursGate } from '../../disruption/gates/workloads/neighbours-gate.ts';
import { settleUpgrade } from '../../disruption/wait-healthy.ts';
import { backUpFirst } from '../../etcd/backup/back-up-first.ts';
import { soakFor, windowFor } from '../talos/upgrade-plan.ts';
import type { KubernetesPolicy } from '../upgrade-policy.ts';
import { bringManifests } from './bring-manifests.ts';
import { deprecatedGate } from './deprecated-gate.ts';
import { fetchImages } from './fetch-images.ts';
import { controlPlaneParts, type KubernetesPart, partStepId, releaseOf } from './kubernetes-part.ts';
import type { KubernetesDeps } from './kubernetes-site.ts';
import { othersGate } from './others-gate.ts';
import { type PartToRaise, raisePart } from './raise-part.ts';
import { skewGate } from './skew-gate.ts';

/** A machine and the target images of its outdated components. */
export interface KubernetesWay {
  readonly entry: MachineSpec;
  readonly images: PartImages;
}

/**
 * Pre-pulls the images on all machines, then upgrades one component at a time on one machine at a time: the API
 * servers, the other control plane components, then the kubelets, starting with a worker. The first machine of each
 * component acts as a canary and must stay healthy for 30 s.
 */
export function kubernetesPlan(
  ways: readonly KubernetesWay[],
  deps: KubernetesDeps,
  policy: KubernetesPolicy,
  { isManifestOld = false }: { readonly isManifestOld?: boolean } = {},
): Plan {
  const [asked] = deps.controlPlanes;
  if (asked === undefined || (ways.length === 0 && !isManifestOld)) return [];
  const { step: claim } = deps.claim;
  const fetches = ways.map(({ entry, images }) => ({ ...fetchImages(entry, images, deps), after: [claim.id] }));
  const controlPlanes = ways.filter(({ entry }) => entry.role === 'controlplane');
  const isCanary = ({ entry }: KubernetesWay) => entry.name === policy.pace.canary;
  const canary = ways.find(isCanary) ?? ways.find(({ entry }) => entry.role === 'worker');
  const steps = [
    ...controlPlaneParts.flatMap((part) =>
      stepsOf(part, withFirst(controlPlanes.find(isCanary), controlPlanes), deps, policy),
    ),
    bringManifests('kube-proxy', asked, deps.cluster, [deps.claim.gate]),
    ...stepsOf('kubelet', withFirst(canary, ways), deps, policy),
    bringManifests('rest', asked, deps.cluster, [deps.claim.gate]),
  ];
  const begin = fetches.length === 0 ? [claim] : fetches;
  const before = (at: number) => (at === 0 ? begin : steps.slice(at - 1, at)).map(({ id }) => id);
  return [claim, ...fetches, ...steps.map((step, at) => ({ ...step, after: before(at) }))];
}

const withFirst = (first: KubernetesWay | undefined, ways: readonly KubernetesWay[]) =>
  first === undefined ? ways : [first, ...ways.filter((way) => way !== first)];

/** The steps that upgrade one component on every machine where it is outdated. */
function stepsOf(
  part: KubernetesPart,
  ways: readonly KubernetesWay[],
  deps: KubernetesDeps,
  policy: KubernetesPolicy,
): readonly Step[] {
  // A machine whose component did not come up goes first, because the gates of all others wait for it.
  const open = ways.find(({ entry }) => deps.isOpen(partStepId(part, entry.name)));
  const behind = withFirst(open, ways).flatMap(({ entry, images: { [part]: image } }) =>
    image === undefined ? [] : [{ entry, image }],
  );
  return behind.flatMap(({ entry, image }, at) => {
    const raise = raisePart({ entry, part, image }, deps, gatesOf({ entry, part, image }, deps, policy));
    const named = (kind: string) => (step: Step) => ({ ...step, id: `${kind}/${raise.id}` });
    const window = windowFor(entry, { clock: deps.clock, isBegun: () => deps.isOpen(raise.id) }, policy.pace, []).map(
      named('window'),
    );
    // kube-proxy does not change until its manifest is applied.
    if (part === 'kube-proxy') return [...window, raise];
    // A newer API server may store data that an older one cannot read.
    const backup = at === 0 && part === 'kube-apiserver' ? [backUpFirst({ ...deps.backup, after: [] })] : [];
    const settle = at === 0 ? [settleUpgrade(entry, deps, { after: [] })].map(named('settle')) : [];
    const soak = at === behind.length - 1 ? [] : soakFor(entry, deps, policy.pace, []).map(named('soak'));
    return [...window, ...backup, raise, ...settle, ...soak];
  });
}

function gatesOf(
  { entry: { name, role }, part, image }: PartToRaise,
  deps: KubernetesDeps,
  policy: KubernetesPolicy,
): readonly Gate[] {
  const to = releaseOf(image);
  const { controlPlanes, cluster, claim, askEtcd: ask, clock } = deps;
  const others = controlPlanes.filter((one) => one.name !== name);
  const isPod = part !== 'kubelet' && part !== 'kube-proxy';
  return [
    skewGate({ part, on: name, to }, controlPlanes, cluster),
    ...(part === 'kube-apiserver' ? [deprecatedGate(to, policy, controlPlanes, cluster)] : []),
    ...(isPod ? [othersGate(part, others, cluster)] : []),
    ...(role === 'controlplane'
      ? [etcdHealthGate({ what: `The upgrade of ${part} to ${to} on ${name}`, ask, clock })]
      : []),
    neighboursGate([name], cluster.kube),
    claim.gate,
  ];
}
