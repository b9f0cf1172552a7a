import type { Millis } from '../../core/values/millis.ts';
import type { TerminalStyle } from '../text/terminal-style.ts';
import { pageOf } from './all-pages.ts';
import type { PageState } from './navigation.ts';
import { type PageContent, type PageRow, textOf } from './page.ts';
import type { RackFacts } from './rack-facts.ts';

const collator = new Intl.Collator('en', { numeric: true });

/** Returns the page's content, filtered and sorted. */
export function contentAt(place: PageState, facts: RackFacts, now: Millis, style: TerminalStyle): PageContent {
  const content = pageOf(place.page).content(facts, place, now, style);
  const wanted = place.filter.toLowerCase();
  const has = ({ cells }: PageRow) => cells.some((cell) => textOf(cell).toLowerCase().includes(wanted));
  const found = wanted === '' ? content.rows : content.rows.filter(has);
  const { sortBy } = place;
  const cellOf = ({ cells }: PageRow) => textOf(cells[sortBy ?? 0]);
  const rows =
    sortBy === undefined ? found : found.toSorted((one, other) => collator.compare(cellOf(one), cellOf(other)));
  const isAllHidden = rows.length === 0 && content.rows.length > 0;
  return { ...content, rows, ...(isAllHidden ? { empty: `No rows match ${place.filter}.` } : {}) };
}

/** Returns the index of the selected row, or 0 if that row is gone. */
export const cursorIn = (rows: readonly PageRow[], { cursor }: PageState): number =>
  Math.max(
    0,
    rows.findIndex(({ id }) => id === cursor),
  );
