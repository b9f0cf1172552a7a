import type { PageName, Subject } from './page.ts';

/** A page as somebody left it: where the cursor stands, and what he looks for. */
export interface Place extends Subject {
  readonly page: PageName;
  /** Identity of the row that the cursor stands on; the first one when it is gone. */
  readonly cursor?: string;
  readonly filter: string;
  /** Column by which rows are sorted; as they come when absent. */
  readonly sortBy?: number;
}

/** A command line that was chosen and not begun: Enter begins it, anything else takes it back. */
export interface Proposal {
  readonly words: readonly string[];
  readonly caution?: string;
}

/** The last line while it is typed into. A reason goes on the last of its `words`. */
export type Typing =
  | { readonly what: 'filter' | 'command'; readonly text: string }
  | { readonly what: 'reason'; readonly text: string; readonly words: readonly string[] };

/** Where an operator is on the screen. It belongs to him alone: nothing of it has an effect on a run. */
export interface Browser {
  readonly place: Place;
  /** The places that `esc` goes back to, the last one first. */
  readonly before: readonly Place[];
  readonly marked: ReadonlySet<string>;
  readonly typing?: Typing;
  readonly proposal?: Proposal;
  /** Said once, in the last line. */
  readonly word?: string;
}

export const openBrowser = (page: PageName): Browser => ({
  place: { page, filter: '' },
  before: [],
  marked: new Set(),
});

/** The browser one page further, from which `esc` comes back. */
export const goTo = (browser: Browser, place: Subject & { readonly page: PageName }): Browser => ({
  place: { ...place, filter: '' },
  before: [browser.place, ...browser.before].slice(0, 20),
  marked: browser.marked,
});
