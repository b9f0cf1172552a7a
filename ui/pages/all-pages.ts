import type { Page, PageName } from './page.ts';
import { bootPage } from './views/boot-page.ts';
import { checksPage } from './views/checks-page.ts';
import { helpPage } from './views/help-page.ts';
import { journalPage, platformPage, storagePage } from './views/listed-pages.ts';
import { machinePage } from './views/machine-page.ts';
import { machinesPage } from './views/machines-page.ts';
import { racksPage } from './views/racks-page.ts';
import { runPage } from './views/run-page.ts';

/** All TUI pages, in the order of their keys. */
export const allPages: readonly Page[] = [
  racksPage,
  machinesPage,
  runPage,
  checksPage,
  storagePage,
  platformPage,
  bootPage,
  journalPage,
  machinePage,
  helpPage,
];

const byName = new Map(allPages.map((page) => [page.name, page]));

export function pageOf(name: PageName): Page {
  const page = byName.get(name);
  if (page === undefined) throw new Error(`unknown page ${name}`);
  return page;
}
