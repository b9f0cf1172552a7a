import type { Key } from 'ink';
import { expect, it } from 'vitest';
import { identifyKeys } from './identify-keys.ts';

const keyWith = (flags: Partial<Key>) => flags as Key;

it('recognizes an Esc that arrives together with the next key', () => {
  expect(identifyKeys('l', keyWith({ meta: true }))).toEqual([{ name: 'escape' }, { text: 'l' }]);
  expect(identifyKeys('\r', keyWith({ meta: true, return: true }))).toEqual([{ name: 'escape' }]);
});

it('recognizes Enter and Ctrl-C in a burst of input', () => {
  expect(identifyKeys('j\r\u0003', keyWith({}))).toEqual([{ text: 'j' }, { name: 'enter' }, { name: 'interrupt' }]);
});
