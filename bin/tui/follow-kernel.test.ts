import { expect, it } from 'vitest';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import type { Reading } from '../../ui/pages/index.ts';
import { followKernel } from './follow-kernel.ts';

it('keeps the last lines of a rebooting machine until new ones arrive, and reports the disconnect', async () => {
  const leaving = new AbortController();
  const readings: Reading<readonly string[]>[] = [];
  const lives = [['panic'], [], ['Linux']];
  const read = async (onLine: (line: string) => void) => {
    for (const line of lives.shift() ?? []) onLine(line);
    if (lives.length === 0) leaving.abort();
    throw new Error('no answer');
  };
  await followKernel(read, (reading) => readings.push(reading), new VirtualClock(), leaving.signal);
  const unreachable = { value: ['panic'], problem: expect.stringContaining('no answer') as string };
  expect(readings).toEqual([{ value: ['panic'] }, unreachable, unreachable, { value: ['Linux'] }]);
});
