import type { Browser } from '../browser.ts';
import type { PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { type Action, actions, isOffered } from './actions.ts';
import { askingAgain } from './asking-again.ts';
import type { Pressed } from './key-press.ts';

/**
 * The command line of the action under this key, for the machine that the cursor stands on or for those that are marked. What only
 * reads is begun at once.
 */
export function chooseAction(browser: Browser, key: string, row: PageRow | undefined, facts: RackFacts): Pressed {
  const say = (word: string): Pressed => ({ browser: { ...browser, word } });
  const action = actions.find((one) => one.key === key && one.on.includes(browser.place.page));
  if (action === undefined) return { browser };
  if (!isOffered(action, facts)) return say('This screen only looks on.');
  if (facts.rackFile === undefined) return say('Its rack file is not in this folder: open the screen there.');
  const machines = machinesFor(action, browser, row);
  if (typeof machines === 'string') return say(machines);
  const words = action.words({ machines, rackFile: facts.rackFile, row });
  if (action.onlyReads === true) {
    const state = facts.state === undefined ? [] : ['--state', facts.state];
    return { browser, deed: { kind: 'run', words: [...words, ...state] } };
  }
  if (action.wantsReason === true) return { browser: { ...browser, typing: { what: 'reason', text: '', words } } };
  const caution = action.takes === 'retry' ? row?.retry?.caution : undefined;
  return { browser: { ...browser, proposal: { words, ...(caution === undefined ? {} : { caution }) } } };
}

const lacking = {
  stranger: 'The rack file has this machine already.',
  override: 'Nobody can go on against this line.',
  retry: 'Only a step that has failed can be tried again, once its run has ended.',
} as const;

/** The machines that it is for, or why it cannot be done here. */
function machinesFor(
  { takes, onlyReads }: Action,
  { place, marked }: Browser,
  row: PageRow | undefined,
): readonly string[] | string {
  if (takes === 'rack') return [];
  if (takes !== 'machine' && takes !== 'many') return row?.[takes] === undefined ? lacking[takes] : [];
  // The page of one machine shows no marks.
  const isForMarked = marked.size > 0 && place.machine === undefined;
  if (isForMarked && takes === 'many') return [...marked];
  const machine = row?.machine;
  const isOnlyOne = marked.size === 1 && marked.has(machine ?? '');
  if (isForMarked && !isOnlyOne && onlyReads !== true)
    return 'This is done for one machine at a time: esc takes the marks off.';
  return machine === undefined ? 'The cursor stands on no machine of the rack file.' : [machine];
}

/** Commands of others are shown to be copied: they are not ours to run. */
export function proposeNext(browser: Browser, next: string, { isReadOnly, rack, rackFile }: RackFacts): Browser {
  const words = askingAgain(next);
  // In this folder its words would mean another rack, or none.
  const isElsewhere = rack !== undefined && rackFile === undefined;
  return words === undefined || isReadOnly || isElsewhere
    ? { ...browser, word: next }
    : { ...browser, proposal: { words } };
}
