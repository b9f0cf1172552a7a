import { digList, digText, type KubeObject } from '../kube/kube-object.ts';
import { readiness } from '../kube/readiness.ts';
import { revisionOf } from './flux-objects.ts';

/**
 * The progress of Flux on the cluster's source. `busy` means reconciling without failure, which happens every few
 * minutes in a healthy cluster.
 */
export type FluxProgress =
  | { readonly kind: 'applied'; readonly revision: string }
  | { readonly kind: 'absent' | 'busy' | 'failed'; readonly reason: string };

/** Derives the progress from the current status of the two objects of `fluxObjects`. */
export function fluxProgress(source: KubeObject | undefined, kustomization: KubeObject | undefined): FluxProgress {
  if (source === undefined || kustomization === undefined) {
    return { kind: 'absent', reason: `it has no ${source === undefined ? 'source' : 'Kustomization'}` };
  }
  for (const object of [source, kustomization]) {
    const is = readiness(object);
    if (is.kind === 'ready') continue;
    const isStopped = is.kind === 'stalled' || hasFailed(object) || isSuspended(object);
    return { kind: isStopped ? 'failed' : 'busy', reason: is.reason };
  }
  const [fetched, applied] = [revisionOf(source), revisionOf(kustomization)];
  if (applied !== undefined && fetched === applied) return { kind: 'applied', revision: applied };
  return { kind: 'busy', reason: `${fetched ?? 'a revision'} is not applied yet` };
}

const isSuspended = ({ spec }: KubeObject) => (spec as { suspend?: boolean } | undefined)?.suspend === true;

const hasFailed = (object: KubeObject) =>
  digList(object, 'status', 'conditions').some(
    (one) => digText(one, 'type') === 'Ready' && digText(one, 'status') === 'False',
  );
