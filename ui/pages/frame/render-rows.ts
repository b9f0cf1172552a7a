import type { Row, Segment } from '../../screen/screen-row.ts';
import type { ScreenSize } from '../../screen/terminal-output.ts';
import { fitText, lengthOf, wrapText } from '../../text/fit-text.ts';
import { printable } from '../../text/printable.ts';
import type { TerminalStyle } from '../../text/terminal-style.ts';
import type { Navigation } from '../navigation.ts';
import { type Cell, type PageContent, type PageRow, textOf } from '../page.ts';
import { cursorIn } from '../visible-rows.ts';
import { type Fitted, fitColumns, gap, minColumnWidth } from './fit-columns.ts';

const indent = ' '.repeat(6);
const between = ' '.repeat(gap);

export interface Table {
  readonly head: Row;
  /** The rows around the cursor that fit. */
  readonly body: readonly Row[];
  /** Some rows are not visible. */
  readonly isPart: boolean;
  /** The full text of the selected row's truncated or hidden cells. */
  readonly details: readonly Row[];
}

export function renderRows(
  content: PageContent,
  browser: Navigation,
  { rows: availableRows, columns }: ScreenSize,
  style: TerminalStyle,
): Table {
  const { heads, rows, empty } = content;
  const { sortBy } = browser.place;
  const fitted: Fitted =
    heads === undefined ? { shown: [{ column: 0, width: columns }] } : fitColumns(content, columns, sortBy);
  const named = (heads ?? []).map(
    (name, column): Cell => ({ text: column === sortBy ? `${name}*` : name, tone: 'quiet' }),
  );
  const head = [{ text: between }, ...segmentsOf(named, fitted, false, style)];
  const cursor = cursorIn(rows, browser.place);
  const here = rows[cursor];
  if (here === undefined) {
    const body = wrapText(empty, columns - 1, between).map((text) => [{ text }]);
    return { head, body: body.slice(0, availableRows), isPart: false, details: [] };
  }
  const heightOf = (row: PageRow | undefined) =>
    row === undefined ? availableRows + 1 : belowOf(row, fitted) === '' ? 1 : 2;
  let [first, last, height] = [cursor, cursor, heightOf(here)];
  while (height + heightOf(rows[first - 1]) <= availableRows / 2 + 1) height += heightOf(rows[--first]);
  while (height + heightOf(rows[last + 1]) <= availableRows) height += heightOf(rows[++last]);
  while (height + heightOf(rows[first - 1]) <= availableRows) height += heightOf(rows[--first]);
  const body = rows.slice(first, last + 1).flatMap((row) => linesOf(row, row === here, browser, fitted, style));
  const isPart = last - first + 1 < rows.length;
  return { head, body: body.slice(0, availableRows), isPart, details: detailsOf(here, fitted, columns) };
}

const belowOf = ({ cells }: PageRow, { below }: Fitted): string => (below === undefined ? '' : textOf(cells[below]));

function linesOf(
  row: PageRow,
  isHere: boolean,
  { marked, place }: Navigation,
  fitted: Fitted,
  style: TerminalStyle,
): Row[] {
  const isMarked = place.machine === undefined && row.machine !== undefined && marked.has(row.machine);
  const pointer: Segment = { text: `${isHere ? '>' : ' '}${isMarked ? '*' : ' '}`, ...toneOf('', isHere || isMarked) };
  const line = [pointer, ...segmentsOf(row.cells, fitted, isHere, style)];
  const text = belowOf(row, fitted);
  return text === '' ? [line] : [line, [{ text: indent + text, ...toneOf(row.cells[fitted.below ?? 0], isHere) }]];
}

const toneOf = (cell: Cell | undefined, isHere: boolean): Pick<Segment, 'tone'> => {
  const tone = (typeof cell === 'object' ? cell.tone : undefined) ?? (isHere ? 'loud' : undefined);
  return tone === undefined ? {} : { tone };
};

/** Lays out a row's cells. Unprintable characters are replaced first, because that can change the width. */
const segmentsOf = (cells: readonly Cell[], { shown }: Fitted, isHere: boolean, style: TerminalStyle): Segment[] =>
  shown.map(({ column, width }, at) => {
    const text = printable(textOf(cells[column]), style);
    const isLast = at === shown.length - 1;
    return { text: isLast ? text : fitText(text, width, style) + between, ...toneOf(cells[column], isHere) };
  });

function detailsOf({ cells }: PageRow, { shown, below }: Fitted, columns: number): Row[] {
  const roomOf = new Map(below === undefined ? [] : [[below, columns - 1 - indent.length]]);
  let left = columns - 1 - gap;
  for (const [at, { column, width }] of shown.entries()) {
    roomOf.set(column, at === shown.length - 1 ? left : Math.min(left, width));
    left -= width + gap;
  }
  return cells
    .map(textOf)
    .filter((text, column) => lengthOf(text) >= minColumnWidth && lengthOf(text) > (roomOf.get(column) ?? 0))
    .flatMap((text) => wrapText(text, columns - 1, between))
    .map((text) => [{ text, tone: 'quiet' }]);
}
