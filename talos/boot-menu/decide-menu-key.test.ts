import { readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { decideMenuKey, menuKeys } from './decide-menu-key.ts';
import { parseBootMenu } from './parse-boot-menu.ts';

const { pickedByHand, oneVersionTwice } = JSON.parse(
  readFileSync(new URL('../testdata/consoles/boot-menus.json', import.meta.url), 'utf8'),
) as Record<'pickedByHand' | 'oneVersionTwice', string>;

/** Collects the keys to press while the text arrives one character at a time. */
const keysFor = (text: string, version: string, entry?: string) => [
  ...new Set(
    Array.from({ length: text.length + 1 }, (_, end) => parseBootMenu(text.slice(0, end))).flatMap(
      (menu) => (menu && decideMenuKey(menu, { version, entry })) ?? [],
    ),
  ),
];

describe('boot menu recorded from a real Talos machine', () => {
  it('moves to the previous version and boots it once it is selected', () => {
    expect(keysFor(pickedByHand, 'v1.13.8')).toEqual([menuKeys.down, menuKeys.boot]);
  });

  it('distinguishes two entries of one version by file name, or presses nothing', () => {
    expect(keysFor(oneVersionTwice, 'v1.13.9', 'Talos-v1.13.6.efi')).toEqual([menuKeys.down]);
    expect(keysFor(oneVersionTwice, 'v1.13.9')).toEqual([]);
  });

  it('presses nothing for an entry whose title only starts like the target', () => {
    expect(keysFor(pickedByHand.replaceAll('(v1.13.8)', '(v1.13.8) (Reset system disk)'), 'v1.13.8')).toEqual([]);
  });
});
