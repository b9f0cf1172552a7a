import { expect, it } from 'vitest';
import { rackWith } from '../../../test/catalog/rack-with.ts';
import { platformFacts } from '../../catalog/platform-facts.ts';
import { amount } from './amount.ts';
import { fitsSchema } from './value-schema.ts';

it.each([
  ['64Mi', 64],
  ['199Mi', 199],
  ['2Gi', 2048],
] as const)('enforces the minimum %s exactly in every unit', (least, mebibytes) => {
  const schema = amount(least, least).schema(platformFacts(rackWith({}), []));
  const counts = [...Array(3000).keys(), 10_000, 999_999];
  for (const [unit, size] of [
    ['Mi', 1],
    ['Gi', 1024],
  ] as const) {
    expect(counts.filter((count) => fitsSchema(`${count}${unit}`, schema) !== count * size >= mebibytes)).toEqual([]);
  }
});
