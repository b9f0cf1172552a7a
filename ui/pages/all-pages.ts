import { bootPage } from './each/boot-page.ts';
import { checksPage } from './each/checks-page.ts';
import { helpPage } from './each/help-page.ts';
import { journalPage, platformPage, storagePage } from './each/listed-pages.ts';
import { machinePage } from './each/machine-page.ts';
import { machinesPage } from './each/machines-page.ts';
import { racksPage } from './each/racks-page.ts';
import { runPage } from './each/run-page.ts';
import type { Page, PageName } from './page.ts';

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
