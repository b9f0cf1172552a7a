import type { StatusLine } from '../../core/status-line.ts';

/** Spans change all the time, and are the same trouble. */
const keyOf = ({ kind, says }: StatusLine) => `${kind} ${says.replaceAll(/\d+(?= (days?|hours?|minutes?)\b)/g, '')}`;

/**
 * The troubles that somebody is told of: each begins when it was seen at two looks in a row, and is over when it was seen at neither of two.
 * A machine that was late once wakes nobody.
 */
export function steadyTroubles(
  told: readonly StatusLine[],
  before: readonly StatusLine[],
  now: readonly StatusLine[],
): readonly StatusLine[] {
  const [wasTold, wasSeen, isSeen] = [told, before, now].map((lines) => new Set(lines.map(keyOf)));
  return [
    ...now.filter((line) => wasSeen?.has(keyOf(line)) || wasTold?.has(keyOf(line))),
    ...told.filter((line) => !isSeen?.has(keyOf(line)) && wasSeen?.has(keyOf(line))),
  ];
}

export interface TroubleChange {
  readonly begun: readonly StatusLine[];
  readonly over: readonly StatusLine[];
}

/** What has changed from one set of troubles to the next; `undefined` when nothing has. */
export function changeOf(before: readonly StatusLine[], after: readonly StatusLine[]): TroubleChange | undefined {
  const without = (lines: readonly StatusLine[], others: readonly StatusLine[]) => {
    const keys = new Set(others.map(keyOf));
    return lines.filter((line) => !keys.has(keyOf(line)));
  };
  const [begun, over] = [without(after, before), without(before, after)];
  return begun.length + over.length === 0 ? undefined : { begun, over };
}
