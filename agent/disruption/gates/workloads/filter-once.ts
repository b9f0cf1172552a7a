/** A filter that goes through each list once: the gates of a thousand machines are handed the same list of all nodes, or of all pods. */
export function filterOnce<T>(isWanted: (one: T) => boolean): (all: readonly T[]) => readonly T[] {
  const filtered = new WeakMap<readonly T[], readonly T[]>();
  return (all) => {
    const wanted = filtered.get(all) ?? all.filter(isWanted);
    filtered.set(all, wanted);
    return wanted;
  };
}
