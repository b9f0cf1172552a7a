import type { Tone } from '../../run/machine-state.ts';
import type { Row, Segment } from '../../screen/screen-row.ts';
import type { ScreenSize } from '../../screen/terminal-output.ts';
import { fitText, lengthOf, wrapText } from '../../text/fit-text.ts';
import type { Look } from '../../text/look.ts';
import type { Browser } from '../browser.ts';
import type { Cell, PageContent, PageRow } from '../page.ts';
import { cursorIn, textOf } from '../visible-rows.ts';

/** What is shorter is no sentence: it is not cut, and where it has no room a wider terminal shows it. */
const shortest = 20;

/** Below the rows, for what was cut. */
export const detailRows = 3;

/**
 * The heads and as many rows as there is room for, around the cursor; then blank rows, and whole what the columns had to cut of
 * the row that the cursor stands on.
 */
export function renderRows(
  { heads, rows, empty }: PageContent,
  browser: Browser,
  { rows: room, columns }: ScreenSize,
  look: Look,
): Row[] {
  const cursor = cursorIn(rows, browser.place);
  const first = Math.max(0, Math.min(cursor - Math.floor(room / 2), rows.length - room));
  const shown = rows.slice(first, first + room);
  const whole = (heads ?? []).map((head, column) =>
    rows.reduce((widest, { cells }) => Math.max(widest, lengthOf(textOf(cells[column]))), lengthOf(head) + 1),
  );
  const widths = fitWidths(whole, columns);
  const sorted = browser.place.sortBy;
  const head: Row = (heads ?? []).map((name, column, all) => {
    const text = column === sorted ? `${name}*` : name;
    const width = column === all.length - 1 ? lengthOf(text) : (widths[column] ?? 0);
    return { text: `${column === 0 ? '  ' : ''}${fitText(text, width, look)}  `, tone: 'quiet' };
  });
  const body =
    rows.length === 0
      ? [[{ text: `  ${empty}` }]]
      : shown.map((row, at) => rowOf(row, first + at === cursor, browser, widths, look));
  const blank = Array.from({ length: room - body.length }, (): Row => []);
  return [head, ...body, ...blank, ...detailsOf(rows[cursor], heads ?? [], widths, columns)];
}

/** A sentence in one column must not push the next ones out of sight: where there is no room for all, the widest are cut first. */
function fitWidths(whole: readonly number[], columns: number): readonly number[] {
  let most = Math.max(shortest, ...whole);
  const cut = () => whole.map((width) => Math.min(most, width));
  while (most > shortest && cut().reduce((sum, width) => sum + width + 2, 2) > columns) most -= 1;
  return cut();
}

function rowOf(row: PageRow, isHere: boolean, { marked }: Browser, widths: readonly number[], look: Look): Row {
  const isMarked = row.machine !== undefined && marked.has(row.machine);
  const pointer = `${isHere ? '>' : ' '}${isMarked ? '*' : ' '}`;
  const cells = row.cells.map((cell: Cell, column): Segment => {
    const tone: Tone | undefined = (typeof cell === 'object' ? cell.tone : undefined) ?? (isHere ? 'loud' : undefined);
    const width = column === row.cells.length - 1 ? undefined : widths[column];
    const text = width === undefined ? textOf(cell) : `${fitText(textOf(cell), width, look)}  `;
    return { text, ...(tone === undefined ? {} : { tone }) };
  });
  return [{ text: pointer, tone: 'loud' }, ...cells];
}

function detailsOf(row: PageRow | undefined, heads: readonly string[], widths: readonly number[], columns: number) {
  let begin = 2;
  const cut = (row?.cells ?? []).flatMap((cell, column) => {
    const text = textOf(cell);
    const width = widths[column] ?? 0;
    const isLast = column === heads.length - 1;
    const isWhole = (isLast || lengthOf(text) <= width) && begin + lengthOf(text) < columns;
    begin += width + 2;
    return isWhole || lengthOf(text) < shortest ? [] : [text];
  });
  const lines = cut.flatMap((text) => wrapText(text, columns - 1, '  ')).slice(0, detailRows);
  return [...lines, ...Array.from({ length: detailRows - lines.length }, () => '')].map(
    (text): Row => (text === '' ? [] : [{ text, tone: 'quiet' }]),
  );
}
