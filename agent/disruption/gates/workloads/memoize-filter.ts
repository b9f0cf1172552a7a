/**
 * Returns a filter that caches its result per list, because the gates of a thousand machines all receive the same list
 * of nodes or pods.
 */
export function memoizeFilter<T>(isWanted: (one: T) => boolean): (all: readonly T[]) => readonly T[] {
  const filtered = new WeakMap<readonly T[], readonly T[]>();
  return (all) => {
    const wanted = filtered.get(all) ?? all.filter(isWanted);
    filtered.set(all, wanted);
    return wanted;
  };
}
