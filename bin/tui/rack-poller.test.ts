import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import type { ReadRequest } from './data-sources.ts';
import { openReader } from './open-reader.ts';
import { RackPoller } from './rack-poller.ts';

it('keeps the last value and reports the error when the reader thread dies, until a read succeeds', async () => {
  const asked: ReadRequest[] = [];
  let answer = async (): Promise<unknown> => ({ value: 'old' });
  const ask = (question: unknown) => {
    asked.push(question as ReadRequest);
    return answer();
  };
  const world = Object.assign(new CliWorld(), { openThread: async () => ({ ask, close: async () => undefined }) });
  const keeper = new RackPoller(world, await openReader(world), { interfaces: [], isReadOnly: true }, () => undefined);
  const look = async () => {
    keeper.invalidateAll();
    keeper.look({ page: 'storage' });
    await setImmediate();
    return keeper.facts.storage;
  };

  expect(await look()).toEqual({ value: 'old' });
  answer = () => Promise.reject(new Error('out of memory'));
  expect(await look()).toEqual({ value: 'old', problem: expect.stringContaining('out of memory') as string });
  answer = async () => ({ value: 'new' });
  expect(await look()).toEqual({ value: 'new' });
  expect(asked.filter(({ part }) => part === 'storage').map(({ isFirst }) => isFirst)).toEqual([true, false, false]);
});
