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
  // Many terminals send Delete for the Backspace key.
  delete: 'backspace',
} as const satisfies Partial<Record<keyof Key, KeyName>>;

const inBursts = new Map<string, KeyName>([
  ['\r', 'enter'],
  ['\n', 'enter'],
  ['\u0003', 'interrupt'],
]);

/** Converts Ink input to key presses and drops unused keys. A slow connection delivers several keys at once. */
export function identifyKeys(input: string, key: Key): readonly KeyPress[] {
  if (key.ctrl) return input === 'c' ? [{ name: 'interrupt' }] : [];
  const [name] = Object.entries(names).filter(([flag]) => key[flag as keyof typeof names]);
  if (name !== undefined) return key.meta && key.return ? [{ name: 'escape' }] : [{ name: name[1] }];
  if (key.tab) return [];
  const typed = Array.from(input, (text): KeyPress => {
    const named = inBursts.get(text);
    return named === undefined ? { text } : { name: named };
  });
  // Esc followed immediately by a key looks like Alt. Dropping the Esc would leave a proposed command open for the next
  // Enter.
  return key.meta ? [{ name: 'escape' }, ...typed] : typed;
}
