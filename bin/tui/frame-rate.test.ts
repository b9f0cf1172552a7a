import { expect, it } from 'vitest';
import { millis, seconds } from '../../core/values/millis.ts';
import { delayAfterFrame, needsFrame } from './frame-rate.ts';

it('defers updates to the next key while the user types, and draws them afterwards', () => {
  expect([millis(300), seconds(1)].map((sinceKey) => needsFrame({ isAwaited: false }, sinceKey))).toEqual([
    false,
    true,
  ]);
});

it('draws a first response immediately, because a key may have requested it', () => {
  expect(needsFrame({ isAwaited: true }, millis(0))).toBe(true);
});

it('waits longer after a slow frame, but not so long that timers freeze', () => {
  expect([1, 20, 900].map((took) => delayAfterFrame(millis(took)))).toEqual([100, 280, 1000]);
});
