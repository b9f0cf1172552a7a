import { expect, it } from 'vitest';
import { noFacts } from '../../../ui/pages/index.ts';
import { exitCodeOf } from './watch.ts';

it('exits with the exit code of the watched run, or 130 when interrupted before it ends', () => {
  const run = { ...noFacts.run, command: 'rackwright up' };
  const outcome = { text: 'time is up', exitCode: 6 } as const;
  expect(exitCodeOf({ run: { ...run, outcome }, isRackBusy: true })).toBe(6);
  expect(exitCodeOf({ run, isRackBusy: true })).toBe(130);
  expect(exitCodeOf({ run, isRackBusy: false })).toBe(1);
  expect(exitCodeOf(noFacts)).toBe(0);
});
