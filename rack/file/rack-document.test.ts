import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { parse, stringify } from 'yaml';
import { readRackDocument } from './rack-document.ts';

const textStyles = ['BLOCK_LITERAL', 'BLOCK_FOLDED', 'PLAIN', 'QUOTE_DOUBLE', 'QUOTE_SINGLE'] as const;
const listStyles = ['block', 'flow'] as const;
const valuesOf = (text: string) => readRackDocument('rack.yaml', text).values;

describe('parsing a rack file without source positions', () => {
  it('returns the same values as the full parser for every YAML style', () => {
    const written = fc.tuple(
      fc.dictionary(fc.string({ minLength: 1 }), fc.jsonValue({ maxDepth: 3 }), { minKeys: 1 }),
      fc.constantFrom(...textStyles),
      fc.constantFrom(...listStyles),
    );
    fc.assert(
      fc.property(written, ([values, defaultStringType, collectionStyle]) => {
        const text = stringify(values, { defaultStringType, collectionStyle, aliasDuplicateObjects: false });
        expect(valuesOf(text)).toEqual(parse(text));
      }),
    );
  });

  it('parses a serial number as a string or a number, as the full parser does', () => {
    // A number that overflows is a string for the fast parser, and is rejected by the full one.
    const serial = fc.stringMatching(/^[0-9A-Za-z+.][0-9A-Za-z_.+-]{0,9}$/).filter((text) => !/e\+?\d{3}/i.test(text));
    fc.assert(
      fc.property(serial, (text) => {
        expect(valuesOf(`serial: ${text}`)).toEqual(parse(`serial: ${text}`));
      }),
    );
  });

  it.each(['%YAML 1.1\n---\na: yes\n', 'a: &x [1]\nb: *x\n', 'a: !own 1\n'])(
    'falls back to the full parser for %j',
    (text) => {
      expect(valuesOf(text)).toEqual(parse(text, { logLevel: 'silent' }));
    },
  );
});
