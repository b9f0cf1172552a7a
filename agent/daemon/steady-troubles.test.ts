import { expect, it } from 'vitest';
import type { StatusLine } from '../../core/status-line.ts';
import { changeOf, steadyTroubles } from './steady-troubles.ts';

const line = (says: string): StatusLine => ({ severity: 'warning', part: 'machines', kind: 'machine-silent', says });
const [one, other] = [line('cp-1 is silent.'), line('cp-2 is silent.')];

it('tells a trouble when it was seen twice in a row, and its end when it was missed twice', () => {
  const looks = [[one], [], [one], [one, other], [other], [one], [], []];
  let told: readonly StatusLine[] = [];
  const after = looks.map((now, at) => (told = steadyTroubles(told, looks[at - 1] ?? [], now)));
  expect(after).toEqual([[], [], [], [one], [other, one], [one, other], [one], []]);
});

it('takes a span that has grown for the same trouble, and another machine for another', () => {
  expect(changeOf([line('A certificate ends in 29 days.')], [line('A certificate ends in 28 days.')])).toBeUndefined();
  expect(changeOf([one], [other])).toEqual({ begun: [other], over: [one] });
});
