import { expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { framePauses } from './frame-pauses.ts';

it.each([
  ['a few rows are drawn ten times a second', 1, 100, 100],
  ['a large rack is drawn less often, and sooner for a key', 15, 135, 1485],
  ['a serial line always pauses for two seconds', 800, 2000, 2000],
])('%s', (_, took, beforeKey, beforeUpdate) => {
  expect(framePauses(millis(took))).toEqual({ beforeKey, beforeUpdate });
});
