import type { Millis } from '../../core/values/millis.ts';
import type { Segment } from '../screen/screen-row.ts';
import type { Look } from '../text/look.ts';
import type { RackFacts } from './rack-facts.ts';

export type PageName =
  | 'racks'
  | 'machines'
  | 'machine'
  | 'run'
  | 'checks'
  | 'storage'
  | 'platform'
  | 'boot'
  | 'journal'
  | 'help';

export type Cell = string | Segment;

export const textOf = (cell: Cell | undefined): string => (typeof cell === 'object' ? cell.text : (cell ?? ''));

/** A line that the cursor can stand on. */
export interface PageRow {
  /** Stays the same while the row moves: the cursor goes with it. */
  readonly id: string;
  readonly cells: readonly Cell[];
  /** The machine that it is about, by its name in the rack file. */
  readonly machine?: string;
  /** A MAC address of the machine that it is about, when the rack file has none of it. */
  readonly stranger?: string;
  /** The command line that goes on against what it says; its last word is one that only lacks the reason. */
  readonly override?: readonly string[];
  /** The command line that tries again what has failed here, and what is to be known before. */
  readonly retry?: { readonly words: readonly string[]; readonly caution: string };
  /** The rack that Enter opens. */
  readonly rack?: string;
  /** The command line that goes on from here. */
  readonly next?: string;
}

/** What a page has to show right now. */
export interface PageContent {
  /** Above the columns; none for text. */
  readonly heads?: readonly string[];
  /** Heads of the columns that a narrow terminal does without, the least needed first. */
  readonly spare?: readonly string[];
  /** Head of the column that the page is looked at for. */
  readonly told?: string;
  readonly rows: readonly PageRow[];
  /** Why the rows are not all that there is, or not how it is now. */
  readonly caveat?: string | undefined;
  /** Said in the place of rows where there are none. */
  readonly empty: string;
}

/** Where a page is looked at: the machine that it is about, and the page that its help is for. */
export interface Subject {
  readonly machine?: string;
  readonly helpFor?: PageName;
}

export interface Page {
  readonly name: PageName;
  /** The key that leads to it from everywhere; absent where it needs a machine first. */
  readonly key?: string;
  /** One sentence for the help. */
  readonly about: string;
  /** `now` is in milliseconds since 1970. */
  content(facts: RackFacts, subject: Subject, now: Millis, look: Look): PageContent;
}
