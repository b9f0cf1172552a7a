import type { Millis } from '../../../core/values/millis.ts';
import type { TerminalStyle } from '../../text/terminal-style.ts';
import { allPages } from '../all-pages.ts';
import { goTo, type Navigation, type PageState, type Proposal } from '../navigation.ts';
import type { PageRow } from '../page.ts';
import type { RackFacts } from '../rack-facts.ts';
import { contentAt, cursorIn } from '../visible-rows.ts';
import { chooseAction, proposeNext } from './choose-action.ts';
import type { KeyName, KeyPress, KeyResult } from './key-press.ts';
import { typeKey } from './type-line.ts';

/** What is displayed when a key is pressed, and how many rows fit. */
export interface Shown {
  readonly facts: RackFacts;
  readonly now: Millis;
  readonly style: TerminalStyle;
  readonly rowsOnPage: number;
}

/** Returns the navigation state after a key, and any requested side effect. Pure. */
export function pressKey(browser: Navigation, key: KeyPress, shown: Shown): KeyResult {
  const { word: _, ...quiet } = browser;
  if ('name' in key && key.name === 'interrupt') return { browser: quiet, deed: { kind: 'leave' } };
  if (quiet.typing !== undefined) return typeKey(quiet, quiet.typing, key, shown.facts);
  if (quiet.proposal !== undefined) return decide(quiet, quiet.proposal, key);
  return 'name' in key ? pressName(quiet, key.name, shown) : pressText(quiet, key.text, shown);
}

function decide({ proposal: _, ...browser }: Navigation, { words }: Proposal, key: KeyPress): KeyResult {
  const isConfirmed = 'name' in key && key.name === 'enter';
  return {
    browser: { ...browser, ...(isConfirmed ? {} : { word: 'Cancelled.' }) },
    ...(isConfirmed ? { deed: { kind: 'run', words } } : {}),
  };
}

function pressName(browser: Navigation, name: KeyName, { facts, now, style, rowsOnPage }: Shown): KeyResult {
  const { place, before } = browser;
  const { rows } = contentAt(place, facts, now, style);
  const at = cursorIn(rows, place);
  const steps: Partial<Record<KeyName, number>> = {
    up: at - 1,
    down: at + 1,
    'page-up': at - rowsOnPage,
    'page-down': at + rowsOnPage,
    home: 0,
    end: rows.length - 1,
  };
  const to = steps[name];
  if (to !== undefined) {
    const row = rows[Math.min(rows.length - 1, Math.max(0, to))];
    return { browser: { ...browser, place: { ...place, ...(row === undefined ? {} : { cursor: row.id }) } } };
  }
  if (name === 'enter') return enter(browser, rows[at], facts);
  if (name !== 'escape') return { browser };
  if (place.filter !== '') return { browser: { ...browser, place: { ...place, filter: '' } } };
  if (place.machine === undefined && place.page !== 'help' && browser.marked.size > 0)
    return { browser: { ...browser, marked: new Set() } };
  const [last, ...rest] = before;
  return { browser: last === undefined ? browser : { ...browser, place: last, before: rest } };
}

function enter(browser: Navigation, row: PageRow | undefined, facts: RackFacts): KeyResult {
  if (row === undefined) return { browser };
  if (row.next !== undefined) return { browser: proposeNext(browser, row.next, facts) };
  if (row.rack !== undefined)
    return {
      browser: { ...goTo(browser, { page: 'machines' }), marked: new Set() },
      deed: { kind: 'open', rack: row.rack },
    };
  return { browser: openMachine(browser, row) };
}

function pressText(browser: Navigation, text: string, shown: Shown): KeyResult {
  const { place } = browser;
  const page = allPages.find(({ key }) => key === text);
  if (page?.name === 'help')
    return { browser: place.page === 'help' ? browser : goTo(browser, { page: 'help', helpFor: place.page }) };
  if (page !== undefined) return { browser: place.page === page.name ? browser : goTo(browser, { page: page.name }) };
  switch (text) {
    case 'q':
      return { browser, deed: { kind: 'leave' } };
    case '/':
      return { browser: { ...browser, typing: { what: 'filter', text: place.filter } } };
    case ':':
      return { browser: { ...browser, typing: { what: 'command', text: '' } } };
    case 'j':
      return pressName(browser, 'down', shown);
    case 'k':
      return pressName(browser, 'up', shown);
    case 'g':
      return pressName(browser, 'home', shown);
    case 'G':
      return pressName(browser, 'end', shown);
    case 'd':
      return { browser: openMachine(browser, rowAt(place, shown)) };
    case 's':
      return { browser: { ...browser, place: sortByNextColumn(place, shown) } };
    case ' ':
      return { browser: mark(browser, shown) };
    case '*':
      return { browser: markAll(browser, shown) };
    default:
      return chooseAction(browser, text, rowAt(place, shown), shown.facts);
  }
}

const rowAt = (place: PageState, { facts, now, style }: Shown): PageRow | undefined => {
  const { rows } = contentAt(place, facts, now, style);
  return rows[cursorIn(rows, place)];
};

function openMachine(browser: Navigation, row: PageRow | undefined): Navigation {
  const machine = row?.machine ?? row?.stranger;
  const isOpen = browser.place.page === 'machine';
  return machine === undefined || isOpen ? browser : goTo(browser, { page: 'machine', machine });
}

/** Sorts by the next column. After the last column, restores the original order. */
function sortByNextColumn(place: PageState, { facts, now, style }: Shown): PageState {
  const { sortBy, ...rest } = place;
  const columns = contentAt(place, facts, now, style).heads?.length ?? 0;
  const next = sortBy === undefined ? 0 : sortBy + 1;
  return next < columns ? { ...rest, sortBy: next } : rest;
}

function mark(browser: Navigation, shown: Shown): Navigation {
  const machine = rowAt(browser.place, shown)?.machine;
  if (machine === undefined || browser.place.machine !== undefined) return browser;
  const marked = new Set(browser.marked);
  if (!marked.delete(machine)) marked.add(machine);
  return pressName({ ...browser, marked }, 'down', shown).browser;
}

/** Marks all machines that match the filter. */
function markAll(browser: Navigation, { facts, now, style }: Shown): Navigation {
  if (browser.place.machine !== undefined) return browser;
  const machines = contentAt(browser.place, facts, now, style).rows.flatMap(({ machine }) => machine ?? []);
  return { ...browser, marked: new Set([...browser.marked, ...machines]) };
}
