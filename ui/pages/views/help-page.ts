import { actions, isOffered } from '../keys/actions.ts';
import type { Page, PageRow } from '../page.ts';

const globalKeys: readonly (readonly [key: string, does: string])[] = [
  ['enter', 'open the selected row, or run its suggested command'],
  ['d', 'describe the selected machine'],
  ['esc', 'clear the filter, clear marks, or go back'],
  ['j k g G', 'down, up, first row, last row'],
  ['/', 'filter rows'],
  ['s', 'sort by the next column'],
  ['space', 'mark a machine; bulk actions apply to all marked machines'],
  ['*', 'mark all visible machines'],
  [':', 'open a page or run a command, e.g. :storage or :backup etcd'],
  ['?', 'show this help'],
  ['q', 'quit; an active run continues'],
];

/** Lists the keys of the page that help was opened from, then the global keys. */
export const helpPage: Page = {
  name: 'help',
  key: '?',
  about: 'key bindings',
  content: (facts, { helpFor: page = 'machines' }) => {
    const here = actions.filter((action) => action.on.includes(page) && isOffered(action, facts));
    const keys = [...here.map(({ key, title }) => [key, title] as const), ...globalKeys];
    return {
      heads: ['KEY', `ACTION (${page.toUpperCase()} PAGE)`],
      rows: keys.map(([key, does]): PageRow => ({ id: key, cells: [key, does] })),
      empty: '',
    };
  },
};
