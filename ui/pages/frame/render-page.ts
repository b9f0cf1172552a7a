import type { Millis } from '../../../core/values/millis.ts';
import { plural } from '../../../core/values/plural.ts';
import { cutRow, type Row, type Segment } from '../../screen/screen-row.ts';
import type { ScreenSize } from '../../screen/terminal-output.ts';
import { wrapText } from '../../text/fit-text.ts';
import { printable } from '../../text/printable.ts';
import type { TerminalStyle } from '../../text/terminal-style.ts';
import { allPages } from '../all-pages.ts';
import type { Navigation } from '../navigation.ts';
import type { RackFacts } from '../rack-facts.ts';
import { contentAt, cursorIn } from '../visible-rows.ts';
import { footerRows } from './footer-rows.ts';
import { renderRows } from './render-rows.ts';
import { titleRow } from './title-row.ts';

/** Rows below the table for truncated text. */
const detailRows = 3;
/** The title, tabs and header above the table, and the details and footer below it. */
const frameRows = 4 + detailRows;
const maxCaveatRows = 2;

export const rowsOnPage = ({ rows }: ScreenSize): number => Math.max(1, rows - 1 - frameRows);

interface FrameSize extends ScreenSize {
  /** Use only as many rows as needed, because the frame is below scrolling output. */
  readonly isShort?: boolean;
  /** Keys are not read, so no key hints are shown. */
  readonly isStill?: boolean;
}

/**
 * Renders one frame. It is always one row shorter than the terminal and never wider, so that Ink rewrites only what
 * changed. Only visible rows are rendered. `now` is Unix time in milliseconds.
 */
export function renderPage(
  browser: Navigation,
  facts: RackFacts,
  size: FrameSize,
  now: Millis,
  style: TerminalStyle,
): Row[] {
  const { place } = browser;
  const content = contentAt(place, facts, now, style);
  const { columns, isShort = false, isStill = false } = size;
  const caveat = (content.caveat === undefined ? [] : wrapText(content.caveat, columns - 1))
    .slice(0, Math.min(maxCaveatRows, rowsOnPage(size) - 1))
    .map((text): Row => [{ text, tone: 'bad' }]);
  const availableRows = rowsOnPage(size) - caveat.length;
  const { head, body, isPart, details } = renderRows(content, browser, { rows: availableRows, columns }, style);
  const above = [
    titleRow(place, facts, columns, now, style),
    ...(isStill ? [] : [pagesRow(browser)]),
    ...caveat,
    head,
    ...(isShort ? body : filled(body, availableRows)),
    ...filled(details, detailRows),
  ];
  const cursor = cursorIn(content.rows, place);
  const position = isPart ? `${cursor + 1}/${content.rows.length}` : '';
  const foot = { row: content.rows[cursor], position, columns, end: isShort ? 'Ctrl-C stop run' : 'q quit' };
  const last = isStill ? [] : fitted(footerRows(browser, facts, foot), above.length);
  return [...above.slice(0, above.length + 1 - last.length), ...last].map((row) =>
    cutRow(
      row.map((one) => ({ ...one, text: printable(one.text, style) })),
      columns - 1,
      style,
    ),
  );
}

const filled = (rows: readonly Row[], count: number): Row[] => Array.from({ length: count }, (_, at) => rows[at] ?? []);

/** Replaces the middle of text that is taller than the screen with a note. */
const fitted = (rows: readonly Row[], most: number): readonly Row[] =>
  rows.length <= most
    ? rows
    : [...rows.slice(0, most - 2), [{ text: `and ${plural(rows.length - most + 1, 'more line')}` }], ...rows.slice(-1)];

const pagesRow = ({ place }: Navigation): Row =>
  allPages.flatMap(({ key, name }): Segment[] => {
    if (key === undefined || name === 'help') return [];
    const isHere = name === place.page;
    return [{ text: isHere ? `[${key} ${name}] ` : `${key} ${name} `, tone: isHere ? 'loud' : 'quiet' }];
  });
