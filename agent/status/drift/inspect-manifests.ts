import { isDeepStrictEqual } from 'node:util';
import {
  daemonSetReadiness,
  deploymentReadiness,
  type KubeClient,
  type KubeObject,
  nameOf,
  type Readiness,
} from '../../../cluster/index.ts';
import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { resourceKinds } from '../../../talos/index.ts';
import { listDroppedObjects } from './manifest-inventory.ts';

/** The field manager under which Talos creates and updates the bootstrap manifests. */
export const talosManager = 'talos';
/** The field managers that write on behalf of Talos, including Rackwright. */
const talosManagers: ReadonlySet<string> = new Set([talosManager, 'talosctl', 'rackwright']);
/** The annotation by which Talos 1.13 and later identifies its objects. */
const inventoryKey = 'config.k8s.io/owning-inventory';

export interface ManifestState {
  /** Objects that are missing or differ from what Talos would render now. */
  readonly behind: readonly KubeObject[];
  /** Objects that another field manager has taken over, each with that manager's name. */
  readonly left: readonly string[];
  /** Objects that the API server does not accept, as after a change of an immutable field, each with the reason. */
  readonly rejected: readonly string[];
  /** Objects that Talos created and no longer renders. */
  readonly dropped: readonly string[];
  /** The first rollout of an up-to-date object that is not ready yet. */
  readonly unready: string | undefined;
}

/**
 * Compares the live bootstrap objects, such as CoreDNS, with what Talos would render now. Talos never updates an
 * existing object, and since 1.13 it does not recreate a deleted one.
 */
export async function inspectManifests(
  controlPlane: MachineSpec,
  { talos, kube, adminKube = kube }: Pick<ClusterAccess, 'talos' | 'kube' | 'adminKube'>,
  signal: AbortSignal,
  isSelected: (object: KubeObject) => boolean = () => true,
): Promise<ManifestState> {
  const { manifests } = resourceKinds;
  const listed = await talos(controlPlane, (client) => client.cosiList(manifests, { signal }));
  const desired = listed.flatMap(({ spec }) => manifests.spec.parse(spec)) as readonly KubeObject[];
  return adminKube(async (client) => {
    const [behind, left, rejected, unready]: [KubeObject[], string[], string[], string[]] = [[], [], [], []];
    for (const object of desired.filter(isSelected)) {
      const { apiVersion, kind, metadata } = object;
      const live = await client.get(apiVersion, kind, metadata.name, metadata.namespace, signal);
      if (live === undefined && runsOnce(object)) continue;
      const verdict = await compareManifest(object, live, client, signal);
      if (verdict.kind === 'behind') behind.push(verdict.object);
      if (verdict.kind === 'left') left.push(`${nameOf(object)} (${verdict.to})`);
      if (verdict.kind === 'rejected') rejected.push(`${nameOf(object)} (${verdict.why})`);
      const rollout = verdict.kind === 'same' && live !== undefined ? rolloutOf(live) : undefined;
      if (rollout?.kind === 'waiting') unready.push(rollout.reason);
    }
    return { behind, left, rejected, dropped: await listDroppedObjects(desired, client, signal), unready: unready[0] };
  });
}

/** A Job or Pod may have been cleaned up after it finished, and must not run again. */
const runsOnce = ({ kind }: KubeObject): boolean => kind === 'Job' || kind === 'Pod';

type Verdict =
  | { readonly kind: 'same' }
  /** `object` is what to apply. It is pinned to the resourceVersion that was inspected. */
  | { readonly kind: 'behind'; readonly object: KubeObject }
  | { readonly kind: 'rejected'; readonly why: string }
  | { readonly kind: 'left'; readonly to: string };

/**
 * Uses a server-side dry run to find out whether applying the object changes it, and which field managers it conflicts
 * with.
 */
export async function compareManifest(
  desired: KubeObject,
  live: KubeObject | undefined,
  client: Pick<KubeClient, 'applyFor'>,
  signal?: AbortSignal,
): Promise<Verdict> {
  const flux = live === undefined ? undefined : fluxOwner(live);
  if (flux !== undefined) return { kind: 'left', to: flux };
  const { resourceVersion, annotations } = live?.metadata ?? {};
  const inventory = annotations?.[inventoryKey];
  const kept = inventory && { annotations: { ...desired.metadata.annotations, [inventoryKey]: inventory } };
  const object = {
    ...desired,
    metadata: { ...desired.metadata, ...kept, ...(resourceVersion && { resourceVersion }) },
  };
  const answer = await client.applyFor(talosManager, object, { isDryRun: true }, signal).catch((thrown: unknown) => {
    const { code, message } = faultFrom(thrown);
    // Not found: its namespace or its CustomResourceDefinition is missing.
    if (code !== 'kube/rejected' && code !== 'kube/not-found') throw thrown;
    return { why: message };
  });
  if ('why' in answer) return { kind: 'rejected', why: answer.why };
  if ('owners' in answer) {
    const other = answer.owners.find((owner) => !talosManagers.has(owner));
    return other === undefined ? { kind: 'behind', object } : { kind: 'left', to: other };
  }
  return live !== undefined && isDeepStrictEqual(contentOf(answer.object), contentOf(live))
    ? { kind: 'same' }
    : { kind: 'behind', object };
}

/** Returns the Flux controller that manages the object, which would revert any change. */
function fluxOwner({ metadata }: KubeObject): string | undefined {
  if (Object.keys(metadata.labels ?? {}).some((key) => key.includes('.toolkit.fluxcd.io/'))) return 'Flux';
  const fields = (metadata['managedFields'] ?? []) as readonly { readonly manager?: string }[];
  return fields.find(({ manager }) => manager === 'kustomize-controller' || manager === 'helm-controller')?.manager;
}

/** The object without the metadata that the API server rewrites on every request. */
function contentOf({ metadata, ...object }: KubeObject): object {
  const { managedFields: _, resourceVersion: __, generation: ___, ...kept } = metadata;
  return { ...object, metadata: kept };
}

function rolloutOf(object: KubeObject): Readiness | undefined {
  if (object.kind === 'DaemonSet') return daemonSetReadiness(object);
  return object.kind === 'Deployment' ? deploymentReadiness(object) : undefined;
}
