import { expect, it } from 'vitest';
import { queryEach, queryLimit } from './query-each.ts';

it('bounds the queries in flight, keeps their order and reports progress', async () => {
  const machines = Array.from({ length: 200 }, (_, at) => at);
  const progress: number[] = [];
  let [inFlight, most] = [0, 0];
  const query = async (machine: number) => {
    most = Math.max(most, ++inFlight);
    await new Promise(setImmediate);
    inFlight -= 1;
    return machine;
  };
  expect(await queryEach(machines, query, (done) => progress.push(done))).toEqual(machines);
  expect([most, progress]).toEqual([queryLimit, [...machines, 200]]);
});
