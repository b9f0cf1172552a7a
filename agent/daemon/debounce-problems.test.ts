import { expect, it } from 'vitest';
import type { StatusLine } from '../../core/status-line.ts';
import { debounceProblems, diffProblems } from './debounce-problems.ts';

const line = (says: string): StatusLine => ({ severity: 'warning', part: 'machines', kind: 'machine-silent', says });
const [one, other] = [line('cp-1 is unreachable.'), line('cp-2 is unreachable.')];

it('reports a problem after two consecutive polls, and resolves it after two polls without it', () => {
  const looks = [[one], [], [one], [one, other], [other], [one], [], []];
  let told: readonly StatusLine[] = [];
  const after = looks.map((now, at) => (told = debounceProblems(told, looks[at - 1] ?? [], now)));
  expect(after).toEqual([[], [], [], [one], [other, one], [one, other], [one], []]);
});

it('treats a changed duration as the same problem, and another machine as a new one', () => {
  expect(
    diffProblems([line('A certificate expires in 2 days.')], [line('A certificate expires in 1 day.')]),
  ).toBeUndefined();
  expect(diffProblems([one], [other])).toEqual({ begun: [other], over: [one] });
});
