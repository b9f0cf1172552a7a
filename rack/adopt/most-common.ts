/** Returns the value that occurs most often, comparing by content. The first wins a tie. */
export function mostCommon<T>(values: readonly T[]): T | undefined {
  const groups = [...Map.groupBy(values, (value) => JSON.stringify(value)).values()];
  return groups.toSorted((one, other) => other.length - one.length)[0]?.[0];
}

/** Returns the value that all have, or `undefined` if they differ. */
export const unanimous = <T>(values: readonly T[]): T | undefined =>
  new Set(values.map((value) => JSON.stringify(value))).size === 1 ? values[0] : undefined;
