import { findStaleClasses } from '../catalog/storage/stale-classes.ts';
import { fluxNamespace, revisionOf } from '../flux/flux-objects.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import { digList, digText, type KubeObject, nameOf } from '../kube/kube-object.ts';
import { readiness } from '../kube/readiness.ts';
import type { Layer } from './layers.ts';
import { type Reading, readingOf, readObjects, referenceTo } from './read-objects.ts';

/**
 * Whether a layer is ready in a cluster. `isFollowed`: Flux applies it from its source, by a Kustomization. What is wrong with
 * an object says more than that does, and comes first, unless Flux could not even apply it.
 */
export async function readLayer(
  { id, objects, watches, ready }: Layer,
  client: Pick<KubeClient, 'get'>,
  { isFollowed }: { readonly isFollowed: boolean },
  signal?: AbortSignal,
): Promise<Reading> {
  const version = 'kustomize.toolkit.fluxcd.io/v1';
  const kustomization = isFollowed ? await client.get(version, 'Kustomization', id, fluxNamespace, signal) : undefined;
  if (isFollowed && kustomization === undefined) {
    const missing = `Kustomization ${fluxNamespace}/${id} is not there`;
    return { kind: 'waiting', reason: `${missing}: commit what \`rackwright platform render\` writes, or \`push\` it` };
  }
  const is = await readObjects([...objects.map(referenceTo), ...watches], client, signal, ready);
  const [stale] = isFollowed || is.kind !== 'ready' ? [] : await findStaleClasses(objects, client, signal);
  if (stale !== undefined)
    return { kind: 'waiting', reason: `${nameOf(stale.wanted)} was made for other machines: run \`rackwright up\`` };
  if (kustomization === undefined || (is.kind !== 'ready' && !cannotApply(kustomization))) return is;
  const says = readiness(kustomization);
  if (says.kind !== 'ready') return readingOf(kustomization, says);
  // Ready may still be said of the revision before.
  const kind = digText(kustomization, 'spec', 'sourceRef', 'kind') ?? 'GitRepository';
  const source = await client.get('source.toolkit.fluxcd.io/v1', kind, fluxNamespace, fluxNamespace, signal);
  const fetched = source === undefined ? undefined : revisionOf(source);
  return fetched === undefined || fetched === revisionOf(kustomization)
    ? says
    : { kind: 'waiting', reason: `${nameOf(kustomization)}: ${fetched} is not applied yet` };
}

const cannotApply = (kustomization: KubeObject) =>
  digList(kustomization, 'status', 'conditions').some(
    (one) =>
      digText(one, 'type') === 'Ready' && /^(Artifact|Build|Reconciliation)Failed$/.test(digText(one, 'reason') ?? ''),
  );
