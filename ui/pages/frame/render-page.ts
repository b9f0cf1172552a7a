import { type Millis, millis, minutes, renderDuration } from '../../../core/values/millis.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';
import { remainingTime } from '../../run/remaining-time.ts';
import type { RunView } from '../../run/run-view.ts';
import { verbOf } from '../../run/verb-of.ts';
import { cutRow, type Row, type Segment } from '../../screen/screen-row.ts';
import type { ScreenSize } from '../../screen/terminal-output.ts';
import type { Look } from '../../text/look.ts';
import { printable } from '../../text/printable.ts';
import { allPages } from '../all-pages.ts';
import type { Browser } from '../browser.ts';
import type { RackFacts } from '../rack-facts.ts';
import { contentAt } from '../visible-rows.ts';
import { detailRows, renderRows } from './render-rows.ts';

/** Title, pages and heads above the rows; the last line below them. */
const frameRows = 4 + detailRows;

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
  const content = contentAt(browser.place, facts, now, look);
  const { columns, isShort = false, isStill = false } = size;
  const room = isShort ? Math.min(rowsOnPage(size), Math.max(1, content.rows.length)) : rowsOnPage(size);
  const rows = [
    titleRow(browser, facts, now),
    ...(isStill ? [] : [pagesRow(browser)]),
    ...renderRows(content, browser, { rows: room, columns }, look),
    ...(isStill ? [] : [lastRow(browser, facts, isShort ? 'Ctrl-C ends the run' : 'q leaves')]),
  ];
  return rows.map((row) =>
    cutRow(
      row.map((one) => ({ ...one, text: printable(one.text, look) })),
      size.columns - 1,
      look,
    ),
  );
}

function titleRow({ place }: Browser, facts: RackFacts, now: Millis): Row {
  const { run, isAtWork, rack = 'no rack chosen' } = facts;
  const troubles = (facts.checks.value ?? []).filter(
    ({ severity }) => severity === 'critical' || severity === 'warning',
  );
  return [
    { text: rack, tone: 'loud' },
    { text: place.machine === undefined ? '' : ` › ${place.machine}` },
    { text: `   ${runWords(run, isAtWork, now)}`, tone: isAtWork ? 'busy' : 'quiet' },
    ...(troubles.length === 0 ? [] : [{ text: `   4: ${troubles.length} to look at`, tone: 'bad' as const }]),
  ];
}

function runWords(run: RunView, isAtWork: boolean, now: Millis): string {
  const { command, steps, outcome, startedAt } = run;
  if (!isAtWork) return outcome === undefined ? 'nobody is at work' : `${verbOf(command)} has ended: ${outcome.text}`;
  const done =
    steps.length === 0 ? '' : `: ${steps.filter(({ status }) => status === 'done').length} of ${steps.length} steps`;
  const begun = startedAt === undefined ? undefined : parseTimestamp(startedAt);
  const span = begun === undefined ? '' : ` in ${renderDuration(millis(now - begun))}`;
  const left = remainingTime(run, now);
  const rest = left === undefined ? '' : `, about ${Math.ceil(left / minutes(1))} min left`;
  return `${verbOf(command)}${done}${span}${rest}${holdWords(run)}`;
}

function holdWords({ interrupted, paused }: RunView): string {
  if (interrupted !== undefined) return `   leaving: waiting for ${interrupted.length} in flight`;
  return paused === undefined ? '' : `   paused: ${paused}`;
}

const pagesRow = ({ place }: Browser): Row =>
  allPages.flatMap(({ key, name }): Segment[] => {
    if (key === undefined || name === 'help') return [];
    const isHere = name === place.page;
    return [{ text: isHere ? `[${key} ${name}] ` : `${key} ${name} `, tone: isHere ? 'loud' : 'quiet' }];
  });

function lastRow({ typing, proposal, word, place }: Browser, { isReadOnly }: RackFacts, end: string): Row {
  if (typing !== undefined) return [{ text: `${typing.what === 'filter' ? '/' : ':'}${typing.text}_` }];
  if (proposal !== undefined)
    return [
      { text: `rackwright ${proposal.words.join(' ')}`, tone: 'loud' },
      { text: `   enter begins it, any other key does not` },
    ];
  if (word !== undefined) return [{ text: word, tone: 'loud' }];
  const filter = place.filter === '' ? '' : `only rows with ${place.filter}; esc shows all   `;
  const actions = isReadOnly ? '' : 'letters act   ';
  return [{ text: `${filter}enter opens   / filter   : command   ${actions}? keys   ${end}`, tone: 'quiet' }];
}
