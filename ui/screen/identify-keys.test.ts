import type { Key } from 'ink';
import { expect, it } from 'vitest';
import { identifyKeys } from './identify-keys.ts';

const keyWith = (flags: Partial<Key>) => flags as Key;

it('takes an Esc that comes together with the next key for an Esc, so that it takes a command line back', () => {
  expect(identifyKeys('l', keyWith({ meta: true }))).toEqual([{ name: 'escape' }, { text: 'l' }]);
  expect(identifyKeys('\r', keyWith({ meta: true, return: true }))).toEqual([{ name: 'escape' }]);
});

it('finds Enter and Ctrl-C among keys that a slow line brings at once', () => {
  expect(identifyKeys('j\r\u0003', keyWith({}))).toEqual([{ text: 'j' }, { name: 'enter' }, { name: 'interrupt' }]);
});
