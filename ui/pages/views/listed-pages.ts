import type { Page, PageContent } from '../page.ts';
import { staleWarning } from '../rack-facts.ts';

const listedPage = (
  head: Pick<Page, 'about'> & { readonly name: 'storage' | 'platform' | 'journal'; readonly key: string },
  { empty, ...columns }: Pick<PageContent, 'empty' | 'spare' | 'detailColumn'>,
): Page => ({
  ...head,
  content: (facts) => {
    const { value, problem } = facts[head.name];
    const rows = (value?.rows ?? []).map(({ id, cells, machines: [machine, ...others], isProblem }) => ({
      id,
      ...(machine === undefined || others.length > 0 ? {} : { machine }),
      cells: isProblem === true ? cells.map((text) => ({ text, tone: 'bad' as const })) : cells,
    }));
    if (value === undefined) return { rows, empty: problem ?? 'Loading...' };
    return { ...columns, heads: value.heads, rows, empty, caveat: staleWarning(facts[head.name]) };
  },
});

/** Shows `rackwright storage status`. */
export const storagePage = listedPage(
  { name: 'storage', key: '5', about: 'storage pools and volumes, with each replica as seen from both ends' },
  { empty: 'LINSTOR has no volumes or storage pools.', spare: ['SEEN BY PEERS', 'PEERS'], detailColumn: 'PROBLEM' },
);

/** Shows `rackwright platform status`. */
export const platformPage = listedPage(
  { name: 'platform', key: '6', about: 'platform layers and what each is waiting for' },
  { empty: 'No platform is configured in the rack file.', detailColumn: 'MESSAGE' },
);

/** Shows `rackwright journal show`, newest first. */
export const journalPage = listedPage(
  { name: 'journal', key: '8', about: 'approved, started and confirmed steps' },
  { empty: 'The journal is empty.', spare: ['ENTRY'] },
);
