import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { emptyStringMap, getByKey, type StringMap, setByKey } from './string-map.ts';
import { at, emptyVector, put, type Vector, valuesOf } from './vector.ts';

const change = fc.tuple(fc.integer({ min: 0, max: 2 ** 20 - 1 }), fc.option(fc.nat(), { nil: undefined }));

describe('persistent vector', () => {
  it('returns the last value put at each index, iterates in order, and leaves earlier versions unchanged', () => {
    fc.assert(
      fc.property(fc.array(change, { maxLength: 40 }), (changes) => {
        const model = new Map<number, number>();
        let vector: Vector<number> = emptyVector;
        for (const [place, value] of changes) {
          const before = vector;
          const [was, all] = [at(before, place), [...valuesOf(before)]];
          vector = put(vector, place, value);
          if (value === undefined) model.delete(place);
          else model.set(place, value);
          expect(at(vector, place)).toBe(value);
          expect([at(before, place), [...valuesOf(before)]]).toEqual([was, all]);
        }
        expect([...valuesOf(vector)]).toEqual([...model].sort(([a], [b]) => a - b).map(([, value]) => value));
      }),
    );
  });
});

describe('persistent string map', () => {
  it('returns the last value set for each key', () => {
    const key = fc.oneof(fc.string(), fc.constantFrom('a', 'b', '__proto__', ''));
    fc.assert(
      fc.property(fc.array(fc.tuple(key, fc.option(fc.nat(), { nil: undefined }))), (changes) => {
        const model = new Map<string, number | undefined>();
        let index: StringMap<number> = emptyStringMap;
        for (const [text, value] of changes) {
          index = setByKey(index, text, value);
          model.set(text, value);
        }
        for (const [text, value] of model) expect(getByKey(index, text)).toBe(value);
      }),
    );
  });

  it('distinguishes keys that share a bucket', () => {
    const texts = Array.from({ length: 20_000 }, (_, count) => `52:54:00:${count}`);
    const index = texts.reduce<StringMap<string>>((all, text) => setByKey(all, text, text), emptyStringMap);
    expect(texts.filter((text) => getByKey(index, text) !== text)).toEqual([]);
    expect(getByKey(index, 'nobody')).toBeUndefined();
  });
});
