import { findStaleClasses, type KubeObject, nameOf, type StaleClass } from '../../cluster/index.ts';
import { defineStep, type Step, todo } from '../../core/plan/step.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

/**
 * Extends a step that applies these objects once, so that it recreates their StorageClasses when machines or pools
 * change. Without a Flux source nothing else would, and `replicated` would keep the single replica of a one-machine
 * rack. Existing volumes keep their parameters.
 */
export function recreateStorageClasses(step: Step, objects: readonly KubeObject[], kube: UseKube): Step {
  if (objects.every(({ kind }) => kind !== 'StorageClass')) return step;
  return defineStep<readonly StaleClass[]>({
    ...step,
    async check(past, signal) {
      const found = await kube((client) => findStaleClasses(objects, client, signal));
      const stale = found.filter(({ isThere }) => isThere || past.confirmed);
      if (stale.length > 0)
        return todo(`to be recreated: ${stale.map(({ wanted }) => nameOf(wanted)).join(', ')}`, { found: stale });
      const verdict = await step.check(past, signal);
      return verdict.kind === 'todo' ? { ...verdict, found: [] } : verdict;
    },
    async apply(stale, signal) {
      if (stale.length === 0) return step.apply?.(stale, signal);
      await kube(async (client) => {
        for (const { wanted } of stale) {
          // StorageClass parameters are immutable.
          await client.delete(wanted.apiVersion, wanted.kind, wanted.metadata.name, undefined, signal);
          await client.apply(wanted, signal);
        }
      });
    },
  });
}
