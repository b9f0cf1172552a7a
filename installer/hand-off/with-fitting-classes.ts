import { findStaleClasses, type KubeObject, nameOf, type StaleClass } from '../../cluster/index.ts';
import { defineStep, type Step, todo } from '../../core/plan/step.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

/**
 * The step that applies these objects once, and their StorageClasses anew when machines or pools have changed: without a source
 * nobody else does, and `replicated` would keep the single copy of the first machine. Volumes keep what they were made with.
 */
export function withFittingClasses(step: Step, objects: readonly KubeObject[], kube: UseKube): Step {
  if (objects.every(({ kind }) => kind !== 'StorageClass')) return step;
  return defineStep<readonly StaleClass[]>({
    ...step,
    async check(past, signal) {
      const found = await kube((client) => findStaleClasses(objects, client, signal));
      const stale = found.filter(({ isThere }) => isThere || past.confirmed);
      if (stale.length > 0)
        return todo(`${stale.map(({ wanted }) => nameOf(wanted)).join(', ')} to be made anew`, { found: stale });
      const verdict = await step.check(past, signal);
      return verdict.kind === 'todo' ? { ...verdict, found: [] } : verdict;
    },
    async apply(stale, signal) {
      if (stale.length === 0) return step.apply?.(stale, signal);
      await kube(async (client) => {
        for (const { wanted } of stale) {
          // Its parameters cannot change.
          await client.delete(wanted.apiVersion, wanted.kind, wanted.metadata.name, undefined, signal);
          await client.apply(wanted, signal);
        }
      });
    },
  });
}
