import { nameOf, readiness, revisionOf } from '../../cluster/index.ts';
import { blocked, done, type Step, todo } from '../../core/plan/step.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import {
  type FluxPointer,
  handOffStep,
  isProvisional,
  provisional,
  readLive,
  sourceChanged,
  urlOf,
} from './flux-pointer.ts';

export interface Served {
  /** Computes the artifact's digest. */
  readonly digest: () => Promise<string>;
  /** The id of this run. It triggers a reconciliation of a source that has been unreachable for a long time. */
  readonly run: string;
}

/**
 * Points Flux at the artifact that this run serves, and waits until it is applied. The source is pinned by digest, so a
 * later holder of this address cannot serve anything else. A cluster that was moved to another source is never moved
 * back.
 */
export function pointAtServed({ source, kustomization }: FluxPointer, served: Served, kube: UseKube): Step {
  let isApplied = false;
  const pinnedTo = (digest: string) => ({
    ...source,
    metadata: { ...source.metadata, annotations: { 'reconcile.fluxcd.io/requestedAt': served.run } },
    spec: { ...(source['spec'] as object), ref: { digest }, insecure: true },
  });
  return {
    ...handOffStep(source),
    check: (_past, signal) =>
      kube(async (client) => {
        const [fetching, applying] = [
          await readLive(source, client, signal),
          await readLive(kustomization, client, signal),
        ];
        if (applying !== undefined && !isProvisional(applying))
          throw sourceChanged({ wanted: urlOf(source), object: nameOf(applying) });
        if (fetching === undefined || applying === undefined) return todo('source not configured yet');
        // Between runs the source is not ready, but it keeps the artifact that it fetched.
        const digest = await served.digest();
        const behind = [fetching, applying].find((one) => revisionOf(one) !== digest);
        const is = readiness(behind ?? applying);
        if (behind === undefined && is.kind === 'ready') return done;
        if (!isApplied) return todo('the current platform is not applied yet');
        return blocked(is.kind === 'ready' ? `${digest} is not applied yet` : is.reason);
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        for (const object of [pinnedTo(await served.digest()), provisional(kustomization)])
          await client.apply(object, signal);
        isApplied = true;
      }),
  };
}
