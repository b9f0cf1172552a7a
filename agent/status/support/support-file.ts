/** A path in the support archive, and its text. */
export type SupportFile = readonly [path: string, text: string];

/** Runs one part of the collection. A failure is recorded under `what`, and gives `undefined`. */
export type Attempt = <T>(what: string, work: () => Promise<T>) => Promise<T | undefined>;

export const renderJson = (value: unknown): string =>
  `${JSON.stringify(value, (_, one: unknown) => (typeof one === 'bigint' ? String(one) : one), 2)}\n`;
