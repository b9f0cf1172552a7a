import type { KubeClient, KubeObject, Readiness } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../core/plan/step.ts';
import { minutes } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

export const fluxStalled = defineFault<{ reason: string }>('installer/flux-stalled', {
  kind: 'operator',
  title: ({ reason }) => `Flux reconciliation has stalled: ${reason}`,
  state: () => 'The cluster is running and Flux is installed, but the objects that Flux should apply are missing.',
  remedy: () => 'Fix flux.source in the rack file or the contents of that source, then run the same command again.',
});

export interface ApplyObjects extends Pick<Step, 'id' | 'title' | 'after'> {
  readonly kube: UseKube;
  readonly objects: readonly KubeObject[];
  /** Reads the readiness of the objects. */
  readonly read: (client: KubeClient, signal: AbortSignal) => Promise<Readiness>;
  readonly timeout?: Step['timeout'];
}

/**
 * Applies objects and waits until they are ready. Until that is confirmed once, every run applies all of them, which is
 * idempotent. Afterwards they belong to Flux and the operator, and are only read.
 */
export function applyObjects({ objects, kube, read, timeout = minutes(15), ...step }: ApplyObjects): Step {
  let isApplied = false;
  return {
    ...step,
    timeout,
    check: (past, signal) =>
      kube(async (client) => {
        if (!past.confirmed && !isApplied) return todo('not applied yet');
        const is = await read(client, signal);
        if (is.kind === 'stalled') throw fluxStalled({ reason: is.reason });
        return is.kind === 'ready' ? done : blocked(is.reason);
      }),
    apply: (_found, signal) =>
      kube(async (client) => {
        for (const object of objects) await client.apply(object, signal);
        isApplied = true;
      }),
  };
}
