interface Line {
  readonly kind: 'node' | 'pool' | 'volume';
  readonly state: string;
  readonly freeBytes?: number;
  readonly troubles: readonly string[];
}

/** The lines of one volume, or the one of a pool or a node. */
type Matter = readonly Line[];

const isOf = (lines: Matter, kind: Line['kind']) => lines.some((line) => line.kind === kind);

/** From data that nobody may reach, or that drift apart, down to what passes by itself. */
const ranks: readonly ((lines: Matter) => boolean)[] = [
  (lines) => isOf(lines, 'volume') && !lines.some(({ state }) => state === 'UpToDate'),
  (lines) => lines.some(({ troubles }) => troubles.some((trouble) => trouble.endsWith('StandAlone'))),
  (lines) => isOf(lines, 'pool') && lines.some(({ freeBytes }) => freeBytes !== undefined),
  (lines) => isOf(lines, 'volume') && !lines.some(({ state }) => state.startsWith('SyncTarget')),
  (lines) => !isOf(lines, 'volume'),
  () => true,
];

const rankOf = (lines: Matter) =>
  lines.some(({ troubles }) => troubles.length > 0) ? ranks.findIndex((fits) => fits(lines)) : ranks.length;

/** What is in trouble by its weight, then all else in the order that it had. Pure. */
export const worstFirst = <One extends Line>(matters: readonly (readonly One[])[]): readonly One[] =>
  matters
    .map((lines) => ({ lines, rank: rankOf(lines) }))
    .toSorted((one, other) => one.rank - other.rank)
    .flatMap(({ lines }) => lines);
