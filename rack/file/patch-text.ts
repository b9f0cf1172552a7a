import type { SourceLocation } from '../../core/fault.ts';

/** The source text of a config patch, inline in the rack file or in a separate file. */
export interface PatchText {
  readonly file: string;
  readonly lines: readonly string[];
  /** Line of the file on which the patch starts. */
  readonly firstLine: number;
  /** The patch was assembled from aliases, so its lines are not those of the file. */
  readonly isAssembled?: boolean;
  /** Path of an inline patch in the rack file. */
  readonly path: string;
}

/** Converts a path and line within a patch to a location in its file. */
export function placeInPatch(
  { path, line = 1 }: { readonly path: string; readonly line?: number },
  source: PatchText,
): SourceLocation {
  const at = source.firstLine + (source.isAssembled === true ? 0 : line - 1);
  const column = (source.lines[at - 1] ?? '').search(/\S/) + 1;
  const where = [source.path, path].filter((part) => part !== '').join(' ');
  return { file: source.file, path: where, line: at, column: Math.max(column, 1) };
}
