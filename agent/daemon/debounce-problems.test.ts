import { expect, it } from 'vitest';
import type { StatusLine } from '../../core/status-line.ts';
import { debounceProblems, diffProblems } from './debounce-problems.ts';

const line = (subject: string, message = `${subject} is unreachable.`): StatusLine => ({
  severity: 'warning',
  part: 'machines',
  kind: 'machine-silent',
  subject,
  says: message,
});
const [one, other] = [line('cp-1'), line('cp-2')];

it('reports a problem after two consecutive polls, and resolves it after two polls without it', () => {
  const samples = [[one], [], [one], [one, other], [other], [one], [], []];
  let reported: readonly StatusLine[] = [];
  const after = samples.map((now, at) => (reported = debounceProblems(reported, samples[at - 1] ?? [], now)));
  expect(after).toEqual([[], [], [], [one], [other, one], [one, other], [one], []]);
});

it('treats a changed message as the same problem, and another machine as a new one', () => {
  expect(diffProblems([one], [line('cp-1', 'cp-1 timed out.')])).toBeUndefined();
  expect(diffProblems([one], [other])).toEqual({ begun: [other], over: [one] });
});

it('resolves nothing in a part that could not be read', () => {
  const notReady: StatusLine = { ...one, part: 'kubernetes', kind: 'node-not-ready' };
  const apiSlow: StatusLine = {
    severity: 'warning',
    part: 'kubernetes',
    kind: 'kubernetes-silent',
    isUnknown: true,
    says: '',
  };
  const pollFailed: StatusLine = { ...apiSlow, part: 'journal', kind: 'status-unknown' };
  expect(debounceProblems([notReady, other], [apiSlow], [apiSlow])).toEqual([apiSlow, notReady]);
  expect(debounceProblems([notReady, other], [pollFailed], [pollFailed])).toEqual([pollFailed, notReady, other]);
  expect(debounceProblems([notReady, apiSlow], [], [])).toEqual([]);
});
