import { nameOf, readiness, revisionOf } from '../../cluster/index.ts';
import { blocked, done, type Step, todo } from '../../core/plan/step.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import {
  type FluxPointer,
  handOffStep,
  isProvisional,
  provisional,
  readAs,
  sourceChanged,
  urlOf,
} from './flux-pointer.ts';

export interface Served {
  readonly digest: string;
  /** Names this run: Flux is told by it that a source which it has long found silent is worth another try. */
  readonly run: string;
}

/**
 * Flux has applied what this run serves. It follows the digest, so that whoever has this address later cannot give it anything
 * else. A cluster that was moved to another source is never taken back.
 */
export function pointAtServed({ source, kustomization }: FluxPointer, { digest, run }: Served, kube: UseKube): Step {
  let isApplied = false;
  const pinned = {
    ...source,
    metadata: { ...source.metadata, annotations: { 'reconcile.fluxcd.io/requestedAt': run } },
    spec: { ...(source['spec'] as object), ref: { digest }, insecure: true },
  };
  return {
    ...handOffStep(source),
    check: (_past, signal) =>
      kube(async (client) => {
        const [fetching, applying] = [
          await readAs(source, client, signal),
          await readAs(kustomization, client, signal),
        ];
        if (applying !== undefined && !isProvisional(applying))
          throw sourceChanged({ wanted: urlOf(source), object: nameOf(applying) });
        if (fetching === undefined || applying === undefined) return todo('to be pointed there');
        // Between two runs the source is not ready, and has what it fetched all the same.
        const behind = [fetching, applying].find((one) => revisionOf(one) !== digest);
        const is = readiness(behind ?? applying);
        if (behind === undefined && is.kind === 'ready') return done;
        if (!isApplied) return todo('to be given the platform as it is now');
        return blocked(is.kind === 'ready' ? `${digest} is not applied yet` : is.reason);
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        for (const object of [pinned, provisional(kustomization)]) await client.apply(object, signal);
        isApplied = true;
      }),
  };
}
