import { expect, it } from 'vitest';
import { noFacts } from '../../../ui/pages/index.ts';
import { exitCodeOf } from './watch.ts';

it('ends with the exit code of the run that was looked at, and says when it was left before its end', () => {
  const run = { ...noFacts.run, command: 'rackwright up' };
  const outcome = { text: 'time is up', exitCode: 6 } as const;
  expect(exitCodeOf({ run: { ...run, outcome }, isAtWork: true })).toBe(6);
  expect(exitCodeOf({ run, isAtWork: true })).toBe(130);
  expect(exitCodeOf({ run, isAtWork: false })).toBe(1);
  expect(exitCodeOf(noFacts)).toBe(0);
});
