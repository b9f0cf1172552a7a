import { describe, expect, it } from 'vitest';
import { readRackDocument } from './rack-document.ts';

const valuesOf = (text: string): unknown => readRackDocument('rack.yaml', text).values;

describe('reading a rack file as YAML', () => {
  it.each([
    ['1e3', 1000],
    ['.inf', Number.POSITIVE_INFINITY],
    ['yes', 'yes'],
  ])('reads the scalar %s as %j', (text, value) => {
    expect(valuesOf(`serial: ${text}`)).toEqual({ serial: value });
  });

  it('resolves aliases', () => {
    expect(valuesOf('a: &x [1]\nb: *x\n')).toEqual({ a: [1], b: [1] });
  });

  it('reports a duplicate key with its line', () => {
    expect(readRackDocument('rack.yaml', 'a: 1\na: 2\n').problems).toMatchObject([{ place: { line: 2 } }]);
  });
});
