import type { Tone } from '../../run/machine-state.ts';
import type { Row } from '../../screen/screen-row.ts';
import { lengthOf, wrapText } from '../../text/fit-text.ts';
import type { Browser } from '../browser.ts';
import { joinWords } from '../keys/split-words.ts';
import { withReason } from '../keys/type-line.ts';
import type { PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';

export interface Foot {
  /** Where the cursor stands. */
  readonly row: PageRow | undefined;
  /** `3/40`, where not all rows are in sight. */
  readonly position: string;
  /** How this screen is left. */
  readonly end: string;
  readonly columns: number;
}

/** What is typed, proposed or said, in as many rows as it takes: nobody is to begin a line that he has seen half of. Else the keys. */
export function lastRows(browser: Browser, facts: RackFacts, foot: Foot): Row[] {
  const { typing, proposal, word } = browser;
  const rowsOf = (text: string, tone: Tone = 'loud'): Row[] =>
    wrapText(text, foot.columns - 1).map((line) => [{ text: line, tone }]);
  const commandRows = (words: readonly string[]) => rowsOf(joinWords(['rackwright', ...words]));
  if (typing?.what === 'reason')
    return [...commandRows(withReason(typing)), ...rowsOf(`why? enter begins it, esc does not: ${typing.text}_`)];
  if (typing !== undefined) return rowsOf(`${typing.what === 'filter' ? '/' : ':'}${typing.text}_`);
  if (proposal !== undefined)
    return [
      ...(proposal.caution === undefined ? [] : rowsOf(proposal.caution, 'bad')),
      ...commandRows(proposal.words),
      ...rowsOf('enter begins it, any other key does not', 'quiet'),
    ];
  return word === undefined ? [[{ text: keysOf(browser, facts, foot), tone: 'quiet' }]] : rowsOf(word);
}

/** What matters most comes first, and what has no room is left out; help and the way out never are. */
function keysOf({ place, marked }: Browser, { isReadOnly }: RackFacts, { row, position, end, columns }: Foot): string {
  const wished = [
    position,
    place.filter === '' ? '' : `only rows with ${place.filter}; esc shows all`,
    marked.size === 0 || place.machine !== undefined ? '' : `${marked.size} marked`,
    isReadOnly ? '' : keyFor(row),
    place.machine === undefined && row?.next === undefined ? 'enter opens' : 'esc back',
    '/ filter',
    ': command',
  ].filter((one) => one !== '');
  const lineOf = () => [...wished, '? keys', end].join('   ');
  while (wished.length > 0 && lengthOf(lineOf()) >= columns) wished.pop();
  return lineOf();
}

/** The next thing to do about this row. */
function keyFor(row: PageRow | undefined): string {
  if (row?.next !== undefined) return 'enter goes on';
  if (row?.retry !== undefined) return 't tries again';
  if (row?.override !== undefined) return 'v overrides';
  return row?.stranger === undefined ? '' : 'e accepts';
}
