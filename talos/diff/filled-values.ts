/**
 * Values that came from a variable or an encrypted patch. They are secret in whatever field they end up, so the set is
 * shared by everything in this process that shows a config or quotes from one.
 */
const filled = new Set<string>();

export function markAsFilled(text: string): void {
  if (text !== '') filled.add(text);
}

export const isFilledValue = (text: string): boolean => filled.has(text);

export const filledValues = (): Iterable<string> => filled;
