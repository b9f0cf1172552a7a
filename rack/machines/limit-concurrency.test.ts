import { expect, it } from 'vitest';
import { limitConcurrency } from './limit-concurrency.ts';

it('runs all requests, two at a time, even if they fail', async () => {
  const inTurn = limitConcurrency(2);
  const beside: number[] = [];
  let underWay = 0;
  const ask = async () => {
    beside.push(++underWay);
    await Promise.resolve();
    underWay -= 1;
    throw new Error('silent');
  };
  await Promise.allSettled([1, 2, 3, 4, 5].map(() => inTurn(ask)));
  expect([beside.length, Math.max(...beside)]).toEqual([5, 2]);
});
