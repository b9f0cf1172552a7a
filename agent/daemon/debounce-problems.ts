import type { StatusLine } from '../../core/status-line.ts';

/** Identifies a problem across polls. Durations are ignored, because they change while the problem stays the same. */
const keyOf = ({ kind, says }: StatusLine) => `${kind} ${says.replaceAll(/\d+ (day|hour|minute)s?\b/g, '$1')}`;

/**
 * Debounces problems: one is reported once two consecutive polls have seen it, and resolved once two consecutive polls
 * have not. A single slow response therefore raises no alert.
 */
export function debounceProblems(
  told: readonly StatusLine[],
  before: readonly StatusLine[],
  now: readonly StatusLine[],
): readonly StatusLine[] {
  const [wasReported, wasSeen, isSeen] = [told, before, now].map((lines) => new Set(lines.map(keyOf)));
  return [
    ...now.filter((line) => wasSeen?.has(keyOf(line)) || wasReported?.has(keyOf(line))),
    ...told.filter((line) => !isSeen?.has(keyOf(line)) && wasSeen?.has(keyOf(line))),
  ];
}

export interface ProblemChange {
  readonly begun: readonly StatusLine[];
  readonly over: readonly StatusLine[];
}

/** Returns the problems that started and were resolved between two sets, or `undefined` if there are none. */
export function diffProblems(before: readonly StatusLine[], after: readonly StatusLine[]): ProblemChange | undefined {
  const without = (lines: readonly StatusLine[], others: readonly StatusLine[]) => {
    const keys = new Set(others.map(keyOf));
    return lines.filter((line) => !keys.has(keyOf(line)));
  };
  const [begun, over] = [without(after, before), without(before, after)];
  return begun.length + over.length === 0 ? undefined : { begun, over };
}
