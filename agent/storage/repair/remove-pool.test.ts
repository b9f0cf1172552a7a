import { expect, it } from 'vitest';
import { drbdReading } from '../../../test/recorded/recorded-storage.ts';
import { poolRemovalBlockers, removePoolSteps } from './remove-pool.ts';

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

it.each([
  [[], 'todo'],
  [['DISK_REMOVE_REQUESTED', 'DISK_REMOVING'], 'blocked'],
])('a replica with the flags %j is %s, because LINSTOR refuses to toggle a disk twice', async (flags, kind) => {
  const { replicas, ...rest } = drbdReading('04');
  const reading = {
    ...rest,
    pools: [{ node: 'n3', name: 'data' } as (typeof rest.pools)[number]],
    replicas: replicas.map((one) => ({
      ...one,
      flags: one.node === 'n3' ? flags : [],
      volumes: one.volumes.map((volume) => ({ ...volume, pool: 'data' })),
    })),
  };
  const [drop] = removePoolSteps({ node: 'n3', pool: 'data' }, reading, { read: async () => reading } as never);
  expect(await drop?.check({ uncertain: true, confirmed: false }, new AbortController().signal)).toMatchObject({
    kind,
  });
});
