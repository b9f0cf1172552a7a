import { isDeepStrictEqual } from 'node:util';
import {
  daemonSetReadiness,
  deploymentReadiness,
  type KubeClient,
  type KubeObject,
  nameOf,
  type Readiness,
} from '../../../cluster/index.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { resourceKinds } from '../../../talos/index.ts';

/** In whose name Talos makes the objects of a new cluster, and changes them. */
export const talosManager = 'talos';
/** Those who write for Talos, and we. */
const forTalos: ReadonlySet<string> = new Set([talosManager, 'talosctl', 'rackwright']);
/** By this Talos 1.13 and newer know which objects are theirs. */
const inventoryKey = 'config.k8s.io/owning-inventory';

export interface ManifestLook {
  /** Objects that are otherwise in the cluster than Talos would make them now. */
  readonly behind: readonly KubeObject[];
  /** Objects that somebody else has taken over, with his name. */
  readonly left: readonly string[];
  /** What of the others has not started yet, in words. */
  readonly unready: string | undefined;
}

/**
 * Compares the objects that Talos makes in a new cluster, such as CoreDNS, with what it would make today: it never changes one that is there. What is
 * not there is left to Talos, which makes it.
 */
export async function lookAtManifests(
  controlPlane: MachineSpec,
  { talos, kube }: Pick<ClusterAccess, 'talos' | 'kube'>,
  signal: AbortSignal,
  isAsked: (object: KubeObject) => boolean = () => true,
): Promise<ManifestLook> {
  const { manifests } = resourceKinds;
  const listed = await talos(controlPlane, (client) => client.cosiList(manifests, { signal }));
  const wished = listed.flatMap(({ spec }) => manifests.spec.parse(spec)) as readonly KubeObject[];
  return kube(async (client) => {
    const [behind, left, unready]: [KubeObject[], string[], string[]] = [[], [], []];
    for (const object of wished.filter(isAsked)) {
      const { apiVersion, kind, metadata } = object;
      const live = await client.get(apiVersion, kind, metadata.name, metadata.namespace, signal);
      if (live === undefined) continue;
      const verdict = await judgeManifest(object, live, client, signal);
      if (verdict.kind === 'behind') behind.push(verdict.object);
      if (verdict.kind === 'left') left.push(`${nameOf(object)} (${verdict.to})`);
      const rollout = verdict.kind === 'same' ? rolloutOf(live) : undefined;
      if (rollout?.kind === 'waiting') unready.push(rollout.reason);
    }
    return { behind, left, unready: unready[0] };
  });
}

type Verdict =
  | { readonly kind: 'same' }
  /** `object` is what to apply, and only to the version that was looked at. */
  | { readonly kind: 'behind'; readonly object: KubeObject }
  | { readonly kind: 'left'; readonly to: string };

/** Asks the API server what applying it would change, and from whom it would take that. */
export async function judgeManifest(
  wished: KubeObject,
  live: KubeObject,
  client: Pick<KubeClient, 'applyFor'>,
  signal?: AbortSignal,
): Promise<Verdict> {
  const flux = fluxOwner(live);
  if (flux !== undefined) return { kind: 'left', to: flux };
  const { resourceVersion = '', annotations } = live.metadata;
  const inventory = annotations?.[inventoryKey];
  const kept = inventory && { annotations: { ...wished.metadata.annotations, [inventoryKey]: inventory } };
  const object = { ...wished, metadata: { ...wished.metadata, ...kept, resourceVersion } };
  const answer = await client.applyFor(talosManager, object, { isDryRun: true }, signal);
  if ('owners' in answer) {
    const other = answer.owners.find((owner) => !forTalos.has(owner));
    return other === undefined ? { kind: 'behind', object } : { kind: 'left', to: other };
  }
  return isDeepStrictEqual(contentOf(answer.object), contentOf(live)) ? { kind: 'same' } : { kind: 'behind', object };
}

/** Whoever of Flux applies it would put back what we change. */
function fluxOwner({ metadata }: KubeObject): string | undefined {
  if (Object.keys(metadata.labels ?? {}).some((key) => key.includes('.toolkit.fluxcd.io/'))) return 'Flux';
  const fields = (metadata['managedFields'] ?? []) as readonly { readonly manager?: string }[];
  return fields.find(({ manager }) => manager === 'kustomize-controller' || manager === 'helm-controller')?.manager;
}

/** Without what the API server writes anew for each request. */
function contentOf({ metadata, ...object }: KubeObject): object {
  const { managedFields: _, resourceVersion: __, generation: ___, ...kept } = metadata;
  return { ...object, metadata: kept };
}

function rolloutOf(object: KubeObject): Readiness | undefined {
  if (object.kind === 'DaemonSet') return daemonSetReadiness(object);
  return object.kind === 'Deployment' ? deploymentReadiness(object) : undefined;
}
