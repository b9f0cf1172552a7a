import type { PageName, Subject } from './page.ts';

/** The view state of a page: cursor, filter and sort order. */
export interface PageState extends Subject {
  readonly page: PageName;
  /** ID of the selected row. The first row is selected if that one is gone. */
  readonly cursor?: string;
  readonly filter: string;
  /** Index of the sort column. Unsorted if absent. */
  readonly sortBy?: number;
}

/** A command that awaits confirmation: Enter runs it, and any other key cancels it. */
export interface Proposal {
  readonly words: readonly string[];
  readonly caution?: string;
}

/** The state of the input line. A reason is appended to the last of its `words`. */
export type InputLine =
  | { readonly what: 'filter' | 'command'; readonly text: string }
  | { readonly what: 'reason'; readonly text: string; readonly words: readonly string[] };

/** The TUI's navigation state. It is local to one user and never affects a run. */
export interface Navigation {
  readonly place: PageState;
  /** The history that `esc` goes back through, most recent first. */
  readonly before: readonly PageState[];
  readonly marked: ReadonlySet<string>;
  readonly typing?: InputLine;
  readonly proposal?: Proposal;
  /** A message shown in the footer until the next key. */
  readonly word?: string;
}

export const startNavigation = (page: PageName): Navigation => ({
  place: { page, filter: '' },
  before: [],
  marked: new Set(),
});

/** Navigates to a page and pushes the current one onto the history. */
export const goTo = (browser: Navigation, place: Subject & { readonly page: PageName }): Navigation => ({
  place: { ...place, filter: '' },
  before: [browser.place, ...browser.before].slice(0, 20),
  marked: browser.marked,
});
