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

const inBursts = new Map<string, KeyName>([
  ['\r', 'enter'],
  ['\n', 'enter'],
  ['\u0003', 'interrupt'],
]);

/** The keys as pages know them; none for one that they have no use for. A slow line brings several at once. */
export function identifyKeys(input: string, key: Key): readonly KeyPress[] {
  if (key.ctrl) return input === 'c' ? [{ name: 'interrupt' }] : [];
  const [name] = Object.entries(names).filter(([flag]) => key[flag as keyof typeof names]);
  if (name !== undefined) return key.meta && key.return ? [{ name: 'escape' }] : [{ name: name[1] }];
  if (key.tab) return [];
  const typed = Array.from(input, (text): KeyPress => {
    const named = inBursts.get(text);
    return named === undefined ? { text } : { name: named };
  });
  // Esc and the key behind it look like Alt when they come together. A lost Esc would leave a command line open for the next Enter.
  return key.meta ? [{ name: 'escape' }, ...typed] : typed;
}
