import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { printable } from './printable.ts';

describe('printable', () => {
  it('leaves ordinary text alone', () => {
    expect(printable('Größe 480 GB → ok', { isUtf8: true })).toBe('Größe 480 GB → ok');
  });

  it('returns one line without control characters for any input', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect(printable(text, { isUtf8: true })).toMatch(/^[^\p{Cc}\p{Cs}\n]*$/u);
      }),
    );
  });

  it('returns ASCII for any input without UTF-8', () => {
    fc.assert(
      fc.property(fc.string({ unit: 'binary' }), (text) => {
        expect(printable(text, { isUtf8: false })).toMatch(/^[ -~]*$/);
      }),
    );
  });

  it('removes the variation selector that widens a symbol', () => {
    expect(printable('\u{2764}\u{fe0f}', { isUtf8: true })).toBe('\u{2764}');
  });

  it('transliterates the punctuation of Rackwright messages to ASCII', () => {
    expect(printable('a → b… “c”', { isUtf8: false })).toBe('a -> b... "c"');
  });
});
