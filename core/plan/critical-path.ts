/**
 * The length of the critical path, in the unit of `durationOf`: the total duration if each step starts as soon as its
 * dependencies are done. `steps` must be in dependency order.
 */
export function criticalPathLength<Item extends { readonly id: string; readonly after: readonly string[] }>(
  steps: readonly Item[],
  durationOf: (step: Item) => number,
): number {
  const ends = new Map<string, number>();
  for (const step of steps) {
    const begin = Math.max(0, ...step.after.map((one) => ends.get(one) ?? 0));
    ends.set(step.id, begin + durationOf(step));
  }
  return Math.max(0, ...ends.values());
}
