/**
 * The length of the critical path, in the unit of `spanOf`: the total duration if each step starts as soon as its
 * dependencies are done. `steps` must be in dependency order.
 */
export function longestWay<Item extends { readonly id: string; readonly after: readonly string[] }>(
  steps: readonly Item[],
  spanOf: (step: Item) => number,
): number {
  const ends = new Map<string, number>();
  for (const step of steps) {
    const begin = Math.max(0, ...step.after.map((one) => ends.get(one) ?? 0));
    ends.set(step.id, begin + spanOf(step));
  }
  return Math.max(0, ...ends.values());
}
