import type { Tone } from '../../run/machine-state.ts';
import type { Row } from '../../screen/screen-row.ts';
import { lengthOf, wrapText } from '../../text/fit-text.ts';
import { joinWords } from '../keys/split-words.ts';
import { withReason } from '../keys/type-line.ts';
import type { Navigation } from '../navigation.ts';
import type { PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';

export interface Footer {
  /** The selected row. */
  readonly row: PageRow | undefined;
  /** `3/40`, if not all rows are visible. */
  readonly position: string;
  /** The hint for how to exit. */
  readonly end: string;
  readonly columns: number;
}

/**
 * Renders the footer: the input line, proposed command or message, or else the key hints. Text wraps, so that a user
 * never confirms a command that is only partly visible.
 */
export function footerRows(browser: Navigation, facts: RackFacts, foot: Footer): Row[] {
  const { typing, proposal, word } = browser;
  const rowsOf = (text: string, tone: Tone = 'loud'): Row[] =>
    wrapText(text, foot.columns - 1).map((line) => [{ text: line, tone }]);
  const commandRows = (words: readonly string[]) => rowsOf(joinWords(['rackwright', ...words]));
  if (typing?.what === 'reason')
    return [...commandRows(withReason(typing)), ...rowsOf(`reason (enter to run, esc to cancel): ${typing.text}_`)];
  if (typing !== undefined) return rowsOf(`${typing.what === 'filter' ? '/' : ':'}${typing.text}_`);
  if (proposal !== undefined)
    return [
      ...(proposal.caution === undefined ? [] : rowsOf(proposal.caution, 'bad')),
      ...commandRows(proposal.words),
      ...rowsOf('enter to run, any other key to cancel', 'quiet'),
    ];
  return word === undefined ? [[{ text: keyHints(browser, facts, foot), tone: 'quiet' }]] : rowsOf(word);
}

/** Renders the key hints by priority and drops those that do not fit. Help and exit are always shown. */
function keyHints(
  { place, marked }: Navigation,
  { isReadOnly }: RackFacts,
  { row, position, end, columns }: Footer,
): string {
  const hints = [
    position,
    place.filter === '' ? '' : `filter: ${place.filter} (esc to clear)`,
    marked.size === 0 || place.machine !== undefined ? '' : `${marked.size} marked`,
    isReadOnly ? '' : primaryKeyHint(row),
    place.machine === undefined && row?.next === undefined ? 'enter open' : 'esc back',
    '/ filter',
    ': command',
  ].filter((one) => one !== '');
  const lineOf = () => [...hints, '? help', end].join('   ');
  while (hints.length > 0 && lengthOf(lineOf()) >= columns) hints.pop();
  return lineOf();
}

/** Returns the hint for the row's primary action. */
function primaryKeyHint(row: PageRow | undefined): string {
  if (row?.next !== undefined) return 'enter continue';
  if (row?.retry !== undefined) return 't retry';
  if (row?.override !== undefined) return 'v override';
  return row?.stranger === undefined ? '' : 'e accept';
}
