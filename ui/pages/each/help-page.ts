import { actions, isOffered } from '../keys/actions.ts';
import type { Page, PageRow } from '../page.ts';

const everywhere: readonly (readonly [key: string, does: string])[] = [
  ['enter', 'open what the cursor stands on, or go on from there'],
  ['d', 'describe the machine that the cursor stands on'],
  ['esc', 'show all rows again, take the marks off, go back'],
  ['j k g G', 'down, up, to the first row, to the last one'],
  ['/', 'show only the rows that have a text in them'],
  ['s', 'sort by the next column'],
  ['space', 'mark a machine; an action that can is for all that are marked'],
  ['*', 'mark all machines that are shown'],
  [':', 'a page or a command by its name, such as :storage or :backup etcd'],
  ['?', 'this help'],
  ['q', 'leave; what is under way goes on'],
];

/** The keys of the page from which it was asked for, then those of all pages. */
export const helpPage: Page = {
  name: 'help',
  key: '?',
  about: 'the keys',
  content: (facts, { helpFor: page = 'machines' }) => {
    const here = actions.filter((action) => action.on.includes(page) && isOffered(action, facts));
    const keys = [...here.map(({ key, title }) => [key, title] as const), ...everywhere];
    return {
      heads: ['KEY', `ON THE PAGE ${page.toUpperCase()}`],
      rows: keys.map(([key, does]): PageRow => ({ id: key, cells: [key, does] })),
      empty: '',
    };
  },
};
