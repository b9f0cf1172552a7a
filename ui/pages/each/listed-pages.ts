import type { Page, PageContent } from '../page.ts';
import { caveatOf } from '../rack-facts.ts';

const listedPage = (
  head: Pick<Page, 'about'> & { readonly name: 'storage' | 'platform' | 'journal'; readonly key: string },
  { empty, ...columns }: Pick<PageContent, 'empty' | 'spare' | 'told'>,
): Page => ({
  ...head,
  content: (facts) => {
    const { value, problem } = facts[head.name];
    const rows = (value?.rows ?? []).map(({ id, cells, machines: [machine, ...others], isTrouble }) => ({
      id,
      ...(machine === undefined || others.length > 0 ? {} : { machine }),
      cells: isTrouble === true ? cells.map((text) => ({ text, tone: 'bad' as const })) : cells,
    }));
    if (value === undefined) return { rows, empty: problem ?? 'Asking.' };
    return { ...columns, heads: value.heads, rows, empty, caveat: caveatOf(facts[head.name]) };
  },
});

/** What `rackwright storage status` says. */
export const storagePage = listedPage(
  { name: 'storage', key: '5', about: 'pools and volumes, as both ends of each copy see it' },
  { empty: 'LINSTOR has no volume and no pool yet.', spare: ['SEEN BY', 'SEES'], told: 'TROUBLE' },
);

/** What `rackwright platform status` says. */
export const platformPage = listedPage(
  { name: 'platform', key: '6', about: 'the layers above Kubernetes, and who waits for whom' },
  { empty: 'The rack file names no platform.', told: 'SAYS' },
);

/** What `rackwright journal show` says, the latest first. */
export const journalPage = listedPage(
  { name: 'journal', key: '8', about: 'what was approved, started and seen to be done' },
  { empty: 'Nothing was written into the journal of this rack yet.', spare: ['ENTRY'] },
);
