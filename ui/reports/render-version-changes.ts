import type { PlannedChange, PlannedMachine } from '../../core/plan/plan-view.ts';

/** Whether this is a change of the Talos version or of a Kubernetes component, not of a config value. */
export const isVersionChange = ({ document }: PlannedChange): boolean =>
  document === 'system' || document === 'kubernetes';

/** Returns one line for each distinct version change: `Talos v1.13.8 -> v1.13.9 on cp-1, cp-2`. */
export function renderVersionChanges(machines: readonly PlannedMachine[]): readonly string[] {
  const changes = machines.flatMap(({ name, changes: all = [] }) =>
    all
      .filter(isVersionChange)
      .map(({ path, before = 'none', after = 'none' }) => ({ name, text: `${path} ${before} -> ${after}` })),
  );
  return [...Map.groupBy(changes, ({ text }) => text)].map(
    ([text, same]) => `${text} on ${same.map(({ name }) => name).join(', ')}`,
  );
}
