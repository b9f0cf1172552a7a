/** Reports a validation error at a path in the rack file. The message says what is wrong and what is allowed. */
export type ReportIssue = (path: readonly (string | number)[], message: string) => void;

/** Formats a rack file path: `machines[2].address`. */
export function renderPath(path: readonly PropertyKey[]): string {
  return path.reduce<string>(
    (text, key) => (typeof key === 'number' ? `${text}[${key}]` : `${text}${text === '' ? '' : '.'}${String(key)}`),
    '',
  );
}
