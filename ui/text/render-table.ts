import { fitText, lengthOf } from './fit-text.ts';
import { printable } from './printable.ts';
import type { TerminalStyle } from './terminal-style.ts';

const gap = '   ';

/**
 * Renders a kubectl-style table: one line per row, no truncation and no trailing spaces. Cells may be untrusted and are
 * sanitized.
 */
export function renderTable(
  head: readonly string[],
  rows: readonly (readonly string[])[],
  style: Pick<TerminalStyle, 'isUtf8'>,
): string[] {
  const cells = [head, ...rows].map((row) => row.map((cell) => printable(cell, style)));
  const widths = head.map((_, column) =>
    cells.reduce((widest, row) => Math.max(widest, lengthOf(row[column] ?? '')), 0),
  );
  return cells.map((row) =>
    widths
      .map((width, column) => fitText(row[column] ?? '', width, style))
      .join(gap)
      .trimEnd(),
  );
}
