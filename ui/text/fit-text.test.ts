import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { cutText, fitText, lengthOf, wrapText } from './fit-text.ts';

const style = fc.record({ isUtf8: fc.boolean() });

describe('fitText', () => {
  it('returns exactly the requested width', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), fc.nat(40), style, (text, width, how) => {
        expect(lengthOf(fitText(text, width, how))).toBe(width);
      }),
    );
  });

  it('gives two columns to a wide character and none to an accent', () => {
    const style = { isUtf8: true };
    expect([fitText('浪潮', 6, style), fitText('浪潮服务器', 6, style), fitText('e\u0301', 2, style)]).toEqual([
      '浪潮  ',
      '浪潮… ',
      'e\u0301 ',
    ]);
    expect(wrapText('浪潮服务器', 5)).toEqual(['浪潮', '服务', '器']);
  });

  it('marks truncation with an ellipsis', () => {
    expect(fitText('controlplane', 8, { isUtf8: true })).toBe('control…');
    expect(fitText('controlplane', 8, { isUtf8: false })).toBe('contr...');
    expect(cutText('worker', 8, { isUtf8: true })).toBe('worker');
  });
});

describe('wrapText', () => {
  it('breaks at spaces', () => {
    expect(wrapText('gpt, ext4 on sda2, lvm2-pv', 12, '  ')).toEqual(['  gpt, ext4', '  on sda2,', '  lvm2-pv']);
  });

  it('breaks a word only if it is longer than a line', () => {
    expect(wrapText('serial S64FNX0R900001', 8)).toEqual(['serial', 'S64FNX0R', '900001']);
  });

  it('keeps all text within the width', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'grapheme' }), fc.integer({ min: 4, max: 60 }), (text, width) => {
        const lines = wrapText(text, width, '  ');
        for (const line of lines) expect(lengthOf(line)).toBeLessThanOrEqual(width);
        expect(lines.join('').replaceAll(' ', '')).toBe(text.replaceAll(' ', ''));
      }),
    );
  });
});
