import { Transform } from 'ink';
import { renderTone } from './render-tone.ts';
import { cutRow, joinSegments, type Row } from './screen-row.ts';
import type { ScreenSize } from './terminal-output.ts';

export interface RowLinesProps {
  readonly rows: readonly Row[];
  /** Its width is read on every render. */
  readonly terminal: ScreenSize;
  readonly hasColour: boolean;
}

/**
 * Renders one truncated line per row. Ink lays out a placeholder that is replaced by the row on output, because
 * measuring non-ASCII text twice would be half of Ink's cost per frame.
 */
export function RowLines({ rows, terminal, hasColour }: RowLinesProps) {
  // After a resize, Ink redraws the old rows before it receives those for the new width.
  const lineOf = (row: Row) =>
    cutRow(joinSegments(row), terminal.columns, { isUtf8: false })
      .map(({ text, tone }) => renderTone(text, hasColour ? tone : undefined))
      .join('');
  return rows.map((row, index) => (
    <Transform key={index} transform={() => lineOf(row)}>
      {' '}
    </Transform>
  ));
}
