import { setImmediate } from 'node:timers/promises';
import { expect, it } from 'vitest';
import { CliWorld } from '../../test/fakes/cli-world.ts';
import type { ReadRequest } from './data-sources.ts';
import { openReader } from './open-reader.ts';
import { RackPoller } from './rack-poller.ts';

it('keeps the last value and reports the error when the reader thread dies, until a read succeeds', async () => {
  const requests: ReadRequest[] = [];
  let answer = async (): Promise<unknown> => ({ value: 'old' });
  const query = (question: unknown) => {
    requests.push(question as ReadRequest);
    return answer();
  };
  const world = Object.assign(new CliWorld(), {
    openThread: async () => ({ request: query, close: async () => undefined }),
  });
  const poller = new RackPoller(world, await openReader(world), { interfaces: [], isReadOnly: true }, () => undefined);
  const poll = async () => {
    poller.invalidateAll();
    poller.follow({ page: 'storage' });
    await setImmediate();
    return poller.facts.storage;
  };

  expect(await poll()).toEqual({ value: 'old' });
  answer = () => Promise.reject(new Error('out of memory'));
  expect(await poll()).toEqual({ value: 'old', problem: expect.stringContaining('out of memory') as string });
  answer = async () => ({ value: 'new' });
  expect(await poll()).toEqual({ value: 'new' });
  expect(requests.filter(({ part }) => part === 'storage').map(({ isFirst }) => isFirst)).toEqual([true, false, false]);
});
