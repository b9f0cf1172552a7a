import { findStaleClasses } from '../catalog/storage/stale-classes.ts';
import { fluxNamespace, revisionOf } from '../flux/flux-objects.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { digList, digText, type KubeObject, nameOf } from '../kube/kube-object.ts';
import { readiness } from '../kube/readiness.ts';
import type { Layer } from './layers.ts';
import { type ObjectStatus, objectStatusOf, readObjects, referenceTo } from './read-objects.ts';

/**
 * Reads whether a layer is ready. `isFollowed` means that Flux reconciles it from its source through a Kustomization.
 * An object's problem is more specific than the Kustomization's and is reported first, unless Flux could not apply it.
 */
export async function readLayer(
  { id, objects, watches, ready }: Layer,
  client: Pick<KubeClient, 'get'>,
  { isFollowed }: { readonly isFollowed: boolean },
  signal?: AbortSignal,
): Promise<ObjectStatus> {
  const version = 'kustomize.toolkit.fluxcd.io/v1';
  const kustomization = isFollowed ? await client.get(version, 'Kustomization', id, fluxNamespace, signal) : undefined;
  if (isFollowed && kustomization === undefined) {
    const missing = `Kustomization ${fluxNamespace}/${id} not found`;
    return {
      kind: 'waiting',
      reason: `${missing}: commit the output of \`rackwright platform render\`, or \`push\` it`,
    };
  }
  const is = await readObjects([...objects.map(referenceTo), ...watches], client, signal, ready);
  const [stale] = isFollowed || is.kind !== 'ready' ? [] : await findStaleClasses(objects, client, signal);
  if (stale !== undefined)
    return {
      kind: 'waiting',
      reason: `${nameOf(stale.wanted)} was created for a different set of machines: run \`rackwright up\``,
    };
  if (kustomization === undefined || (is.kind !== 'ready' && !cannotApply(kustomization))) return is;
  const status = readiness(kustomization);
  if (status.kind !== 'ready') return objectStatusOf(kustomization, status);
  // Ready may still refer to the previous revision.
  const kind = digText(kustomization, 'spec', 'sourceRef', 'kind') ?? 'GitRepository';
  const source = await client.get('source.toolkit.fluxcd.io/v1', kind, fluxNamespace, fluxNamespace, signal);
  const fetched = source === undefined ? undefined : revisionOf(source);
  return fetched === undefined || fetched === revisionOf(kustomization)
    ? status
    : { kind: 'waiting', reason: `${nameOf(kustomization)}: ${fetched} is not applied yet` };
}

const cannotApply = (kustomization: KubeObject) =>
  digList(kustomization, 'status', 'conditions').some(
    (one) =>
      digText(one, 'type') === 'Ready' && /^(Artifact|Build|Reconciliation)Failed$/.test(digText(one, 'reason') ?? ''),
  );
