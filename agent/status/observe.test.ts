import { expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { isNoResponse } from './cluster-facts.ts';
import { createObserver } from './observe.ts';

it.each([
  ['in the first attempt', 1000],
  ['after a stall that makes the first attempts time out', 4000],
])('reads 1,000 machines over one shared CPU %s', async (_when, stall) => {
  const clock = new VirtualClock();
  const observe = createObserver(clock);
  let busyUntil = stall;
  const query = async () => {
    busyUntil = Math.max(busyUntil, clock.monotonic()) + 20;
    await clock.sleep(millis(busyUntil - clock.monotonic()));
    return {};
  };
  const observed = await Promise.all(Array.from({ length: 1000 }, () => observe(query)));
  expect(clock.monotonic()).toBeGreaterThan(20_000);
  expect(observed.filter(isNoResponse)).toEqual([]);
});
