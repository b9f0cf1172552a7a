import type { Navigation } from '../navigation.ts';
import type { PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { type Action, actions, isOffered } from './actions.ts';
import type { KeyResult } from './key-press.ts';
import { stripApprovals } from './strip-approvals.ts';

/**
 * Builds the command of the action bound to this key, for the selected or marked machines. Read-only actions run
 * immediately.
 */
export function chooseAction(browser: Navigation, key: string, row: PageRow | undefined, facts: RackFacts): KeyResult {
  const withNotice = (word: string): KeyResult => ({ browser: { ...browser, word } });
  const action = actions.find((one) => one.key === key && one.on.includes(browser.place.page));
  if (action === undefined) return { browser };
  if (!isOffered(action, facts)) return withNotice('Not available in read-only mode.');
  if (facts.rackFile === undefined)
    return withNotice('The rack file is not in this directory. Open the TUI in the directory that contains it.');
  const machines = machinesFor(action, browser, row);
  if (typeof machines === 'string') return withNotice(machines);
  const words = action.words({ machines, rackFile: facts.rackFile, row });
  if (action.onlyReads === true) {
    const state = facts.state === undefined ? [] : ['--state', facts.state];
    return { browser, deed: { kind: 'run', words: [...words, ...state] } };
  }
  if (action.wantsReason === true) return { browser: { ...browser, typing: { what: 'reason', text: '', words } } };
  const caution = action.takes === 'retry' ? row?.retry?.caution : undefined;
  return { browser: { ...browser, proposal: { words, ...(caution === undefined ? {} : { caution }) } } };
}

const unavailableMessages = {
  stranger: 'This machine is already in the rack file.',
  override: 'This row cannot be overridden.',
  retry: 'Only a failed step can be retried, and only after its run has ended.',
} as const;

/** Returns the machines that the action applies to, or a message saying why it is unavailable. */
function machinesFor(
  { takes, onlyReads }: Action,
  { place, marked }: Navigation,
  row: PageRow | undefined,
): readonly string[] | string {
  if (takes === 'rack') return [];
  if (takes !== 'machine' && takes !== 'many') return row?.[takes] === undefined ? unavailableMessages[takes] : [];
  // The machine page does not show marks, so they do not apply there.
  const isForMarked = marked.size > 0 && place.machine === undefined;
  if (isForMarked && takes === 'many') return [...marked];
  const machine = row?.machine;
  const isOnlyOne = marked.size === 1 && marked.has(machine ?? '');
  if (isForMarked && !isOnlyOne && onlyReads !== true)
    return 'This action takes one machine at a time. Press esc to clear the marks.';
  return machine === undefined ? 'The selected row is not a machine in the rack file.' : [machine];
}

/** Proposes a row's suggested command. Another program's command is only displayed, for copying. */
export function proposeNext(browser: Navigation, next: string, { isReadOnly, rack, rackFile }: RackFacts): Navigation {
  const words = stripApprovals(next);
  // In this directory the command would refer to another rack, or to none.
  const isElsewhere = rack !== undefined && rackFile === undefined;
  return words === undefined || isReadOnly || isElsewhere
    ? { ...browser, word: next }
    : { ...browser, proposal: { words } };
}
