import type { Millis } from '../../../core/values/millis.ts';
import { cutRow, type Row, type Segment } from '../../screen/screen-row.ts';
import type { ScreenSize } from '../../screen/terminal-output.ts';
import { wrapText } from '../../text/fit-text.ts';
import type { Look } from '../../text/look.ts';
import { printable } from '../../text/printable.ts';
import { allPages } from '../all-pages.ts';
import type { Browser } from '../browser.ts';
import type { RackFacts } from '../rack-facts.ts';
import { contentAt, cursorIn } from '../visible-rows.ts';
import { lastRows } from './last-rows.ts';
import { renderRows } from './render-rows.ts';
import { titleRow } from './title-row.ts';

/** Below the rows, for what was cut. */
const detailRows = 3;
/** Title, pages and heads above the rows; the last line below them. */
const frameRows = 4 + detailRows;
const mostCaveatRows = 2;

export const rowsOnPage = ({ rows }: ScreenSize): number => Math.max(1, rows - 1 - frameRows);

interface FrameSize extends ScreenSize {
  /** Only as tall as what there is to show, because it stands below lines that scroll by. */
  readonly isShort?: boolean;
  /** Nobody can press a key here, and nothing speaks of keys. */
  readonly isStill?: boolean;
}

/**
 * One frame: always as many rows as the terminal has less one, none wider than it, so that Ink rewrites only what has changed.
 * Only the rows that fit are drawn, however many there are. `now` is in milliseconds since 1970.
 */
export function renderPage(browser: Browser, facts: RackFacts, size: FrameSize, now: Millis, look: Look): Row[] {
  const { place } = browser;
  const content = contentAt(place, facts, now, look);
  const { columns, isShort = false, isStill = false } = size;
  const caveat = (content.caveat === undefined ? [] : wrapText(content.caveat, columns - 1))
    .slice(0, Math.min(mostCaveatRows, rowsOnPage(size) - 1))
    .map((text): Row => [{ text, tone: 'bad' }]);
  const room = rowsOnPage(size) - caveat.length;
  const { head, body, isPart, details } = renderRows(content, browser, { rows: room, columns }, look);
  const above = [
    titleRow(place, facts, columns, now, look),
    ...(isStill ? [] : [pagesRow(browser)]),
    ...caveat,
    head,
    ...(isShort ? body : filled(body, room)),
    ...filled(details, detailRows),
  ];
  const cursor = cursorIn(content.rows, place);
  const position = isPart ? `${cursor + 1}/${content.rows.length}` : '';
  const foot = { row: content.rows[cursor], position, columns, end: isShort ? 'Ctrl-C ends the run' : 'q leaves' };
  const last = isStill ? [] : fitted(lastRows(browser, facts, foot), above.length);
  return [...above.slice(0, above.length + 1 - last.length), ...last].map((row) =>
    cutRow(
      row.map((one) => ({ ...one, text: printable(one.text, look) })),
      columns - 1,
      look,
    ),
  );
}

const filled = (rows: readonly Row[], count: number): Row[] => Array.from({ length: count }, (_, at) => rows[at] ?? []);

/** What is longer than the whole screen loses its middle, and says so. */
const fitted = (rows: readonly Row[], most: number): readonly Row[] =>
  rows.length <= most
    ? rows
    : [...rows.slice(0, most - 2), [{ text: `and ${rows.length - most + 1} more lines` }], ...rows.slice(-1)];

const pagesRow = ({ place }: Browser): Row =>
  allPages.flatMap(({ key, name }): Segment[] => {
    if (key === undefined || name === 'help') return [];
    const isHere = name === place.page;
    return [{ text: isHere ? `[${key} ${name}] ` : `${key} ${name} `, tone: isHere ? 'loud' : 'quiet' }];
  });
