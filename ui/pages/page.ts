import type { Millis } from '../../core/values/millis.ts';
import type { Segment } from '../screen/screen-row.ts';
import type { TerminalStyle } from '../text/terminal-style.ts';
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

/** A selectable row. */
export interface PageRow {
  /** Stable when the row moves, so that the cursor follows it. */
  readonly id: string;
  readonly cells: readonly Cell[];
  /** Name of the machine that the row concerns. */
  readonly machine?: string;
  /** MAC address of the machine that the row concerns, if it is not in the rack file. */
  readonly stranger?: string;
  /** The command that overrides this row's check or gate. The reason is appended to its last word. */
  readonly override?: readonly string[];
  /** The command that retries this row's failed step, and a caution to show first. */
  readonly retry?: { readonly words: readonly string[]; readonly caution: string };
  /** The rack that Enter opens. */
  readonly rack?: string;
  /** The suggested next command. */
  readonly next?: string;
}

/** The current content of a page. */
export interface PageContent {
  /** Column headers. Absent for a text page. */
  readonly heads?: readonly string[];
  /** Headers of the columns that a narrow terminal drops, least important first. */
  readonly spare?: readonly string[];
  /** Header of the page's main column. */
  readonly detailColumn?: string;
  readonly rows: readonly PageRow[];
  /** A warning that the rows are incomplete or stale. */
  readonly caveat?: string | undefined;
  /** Shown when there are no rows. */
  readonly empty: string;
}

/** A page's parameters: the machine that it shows, or the page that help was opened from. */
export interface Subject {
  readonly machine?: string;
  readonly helpFor?: PageName;
}

export interface Page {
  readonly name: PageName;
  /** The global key that opens the page. Absent if the page needs a selected machine. */
  readonly key?: string;
  /** One sentence for the help. */
  readonly about: string;
  /** `now` is Unix time in milliseconds. */
  content(facts: RackFacts, subject: Subject, now: Millis, style: TerminalStyle): PageContent;
}
