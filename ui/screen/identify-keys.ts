import type { Key } from 'ink';
import type { KeyName, KeyPress } from '../pages/keys/key-press.ts';

const names = {
  upArrow: 'up',
  downArrow: 'down',
  pageUp: 'page-up',
  pageDown: 'page-down',
  home: 'home',
  end: 'end',
  return: 'enter',
  escape: 'escape',
  backspace: 'backspace',
  // What many terminals send for the key that is named backspace.
  delete: 'backspace',
} as const satisfies Partial<Record<keyof Key, KeyName>>;

/** The keys as pages know them; none for one that they have no use for. A slow line brings several at once. */
export function identifyKeys(input: string, key: Key): readonly KeyPress[] {
  if (key.ctrl) return input === 'c' ? [{ name: 'interrupt' }] : [];
  const [name] = Object.entries(names).filter(([flag]) => key[flag as keyof typeof names]);
  if (name !== undefined) return [{ name: name[1] }];
  if (key.meta || key.tab) return [];
  return Array.from(input, (text) => (text === '\r' || text === '\n' ? { name: 'enter' } : { text }));
}
