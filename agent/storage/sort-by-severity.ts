interface Line {
  readonly kind: 'node' | 'pool' | 'volume';
  readonly state: string;
  readonly freeBytes?: number;
  readonly troubles: readonly string[];
}

/** The report lines of one volume, pool or node. They are sorted as a unit. */
export interface LineGroup<One extends Line = Line> {
  readonly lines: readonly One[];
  /** A DRBD connection of this volume is StandAlone. */
  readonly isStandAlone?: boolean;
}

const hasKind = (lines: readonly Line[], kind: Line['kind']) => lines.some((line) => line.kind === kind);

/** Severities, highest first: from unavailable or diverging data down to problems that resolve by themselves. */
const severities: readonly ((group: LineGroup) => boolean)[] = [
  ({ lines }) => hasKind(lines, 'volume') && !lines.some(({ state }) => state === 'UpToDate'),
  ({ isStandAlone = false }) => isStandAlone,
  ({ lines }) => hasKind(lines, 'pool') && lines.some(({ freeBytes }) => freeBytes !== undefined),
  ({ lines }) => hasKind(lines, 'volume') && !lines.some(({ state }) => state.startsWith('SyncTarget')),
  ({ lines }) => !hasKind(lines, 'volume'),
  () => true,
];

const rankOf = (group: LineGroup) =>
  group.lines.some(({ troubles }) => troubles.length > 0)
    ? severities.findIndex((matches) => matches(group))
    : severities.length;

/** Sorts groups with problems by severity. Healthy groups follow in their original order. */
export const sortLinesBySeverity = <One extends Line>(groups: readonly LineGroup<One>[]): readonly One[] =>
  groups
    .map((group) => ({ lines: group.lines, rank: rankOf(group) }))
    .toSorted((one, other) => one.rank - other.rank)
    .flatMap(({ lines }) => lines);
