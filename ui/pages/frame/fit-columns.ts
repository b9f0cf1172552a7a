import { lengthOf } from '../../text/fit-text.ts';
import { type PageContent, textOf } from '../page.ts';

/** Columns up to this width hold no sentences and are never truncated. */
export const minColumnWidth = 20;
/** The width that a sentence needs to be useful. */
const usefulWidth = 40;
/** Spacing between columns, and before the first one for the cursor and the mark. */
export const gap = 2;

export interface Fitted {
  /** The visible columns, by header index. */
  readonly shown: readonly { readonly column: number; readonly width: number }[];
  /** The column that moves to its own line below each row. */
  readonly below?: number;
}

/**
 * Fits the columns to the terminal width. Optional columns are dropped first, except the sort column. If the page's
 * main column still does not fit, it moves below its row. Then the widest columns are truncated.
 */
export function fitColumns(
  { heads = [], rows, spare = [], detailColumn }: PageContent,
  columns: number,
  sortBy?: number,
): Fitted {
  const all = heads.map((head, column) => ({
    column,
    width: Math.max(lengthOf(head) + 1, widestIn(rows, column)),
  }));
  const fits = (some: Fitted['shown'], most: number) =>
    some.reduce((sum, { width }) => sum + gap + Math.min(most, width), 0) < columns;
  const dropOptional = (some: Fitted['shown']) =>
    spare
      .map((head) => heads.indexOf(head))
      .filter((column) => column !== sortBy)
      .reduce((left, next) => (fits(left, usefulWidth) ? left : left.filter(({ column }) => column !== next)), some);
  const below =
    detailColumn === undefined || fits(dropOptional(all), usefulWidth) ? undefined : heads.indexOf(detailColumn);
  const remaining = dropOptional(all.filter(({ column }) => column !== below));
  let most = columns;
  while (most > minColumnWidth && !fits(remaining, most)) most -= 1;
  return {
    shown: remaining.map(({ column, width }) => ({ column, width: Math.min(most, width) })),
    ...(below === undefined ? {} : { below }),
  };
}

/** Returns the width of a column's widest cell. Consecutive equal cells, which are common, are measured once. */
function widestIn(rows: PageContent['rows'], column: number): number {
  let [widest, above] = [0, ''];
  for (const { cells } of rows) {
    const text = textOf(cells[column]);
    if (text !== above) widest = Math.max(widest, lengthOf(text));
    above = text;
  }
  return widest;
}
