import { expect, it } from 'vitest';
import { drbdReading } from '../../../test/recorded/recorded-storage.ts';
import { poolRemovalBlockers } from './remove-pool.ts';

it.each([
  ['04', 'n3', true],
  // The two other replicas were still being verified.
  ['14', 'n3', false],
  ['15', 'n3', true],
  ['15', 'n1', false],
  ['01', 'n3', false],
  ['02', 'n1', false],
  ['06', 'n1', false],
  ['09', 'n1', false],
  ['11', 'n3', false],
  ['17', 'n2', false],
])('in recorded DRBD 9 situation %s, the pool on %s may be removed: %s', (situation, node, may) => {
  const reading = drbdReading(situation);
  const replicas = reading.replicas.map((one) => ({
    ...one,
    volumes: one.volumes.map((volume) => ({ ...volume, pool: 'data' })),
  }));
  expect(poolRemovalBlockers({ ...reading, replicas }, { node, pool: 'data' }).length === 0).toBe(may);
});
