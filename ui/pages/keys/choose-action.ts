import type { Browser } from '../browser.ts';
import type { PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { type Action, actions, isOffered } from './actions.ts';
import { splitWords } from './split-words.ts';

/** The command line of the action under this key, for the machine that the cursor stands on or for those that are marked. */
export function chooseAction(browser: Browser, key: string, row: PageRow | undefined, facts: RackFacts): Browser {
  const { page, machine = row?.machine } = browser.place;
  const action = actions.find((one) => one.key === key && one.on.includes(page));
  if (action === undefined) return browser;
  if (!isOffered(action, facts)) return { ...browser, word: 'This screen only looks on.' };
  if (facts.rackFile === undefined)
    return { ...browser, word: 'Its rack file is not in this folder: open the screen there.' };
  const machines = machinesFor(action, browser.marked, machine, row);
  if (typeof machines === 'string') return { ...browser, word: machines };
  const words = action.words({ machines, rackFile: facts.rackFile, row });
  if (action.wantsReason === true) {
    const text = `${words.slice(0, -1).join(' ')} '${words.at(-1) ?? ''}`;
    return { ...browser, typing: { what: 'command', text } };
  }
  return { ...browser, proposal: { words } };
}

/** The machines that it is for, or why it cannot be done here. */
function machinesFor(
  { takes }: Action,
  marked: ReadonlySet<string>,
  machine: string | undefined,
  row: PageRow | undefined,
): readonly string[] | string {
  if (takes === 'stranger') return row?.stranger === undefined ? 'The rack file has this machine already.' : [];
  if (takes === 'override') return row?.override === undefined ? 'Nobody can go on against this line.' : [];
  if (takes === 'rack') return [];
  if (marked.size > 1 && takes === 'machine')
    return 'This is done for one machine at a time: take the marks off with the space bar.';
  if (marked.size > 0) return [...marked];
  return machine === undefined ? 'This machine has no entry in the rack file.' : [machine];
}

/** Commands of others are shown to be copied: they are not ours to run. */
export function proposeNext(browser: Browser, next: string, { isReadOnly }: RackFacts): Browser {
  const [program, ...words] = splitWords(next);
  if (program !== 'rackwright' || isReadOnly) return { ...browser, word: next };
  return { ...browser, proposal: { words } };
}
