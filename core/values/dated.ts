/** A value and when it was observed, in epoch milliseconds. */
export interface Dated<T> {
  readonly at: number;
  readonly value: T;
}

/** The later of two values; the second on a tie. */
export function later<T>(one: Dated<T> | undefined, other: Dated<T> | undefined): Dated<T> | undefined {
  if (one === undefined || other === undefined) return one ?? other;
  return other.at >= one.at ? other : one;
}
