import type { ClusterPart, StatusLine } from '../../core/status-line.ts';

/** Identifies a problem across polls. The message is ignored: it may change while the problem stays the same. */
const keyOf = ({ severity, kind, subject = '' }: StatusLine) => `${severity} ${kind} ${subject}`;

const partsReadFromKubernetes: readonly ClusterPart[] = ['kubernetes', 'flux', 'storage'];

/** Whether the failed query that `gap` reports is needed to tell whether `problem` still exists. */
function hides(gap: StatusLine, problem: StatusLine): boolean {
  // An API that refused connections and now times out has not recovered.
  if (gap.kind === problem.kind) return gap.kind === 'kubernetes-silent' && problem.severity === 'critical';
  if (gap.kind === 'status-unknown') return true;
  if (problem.isUnknown === true && gap.kind !== 'rack-silent' && gap.kind !== 'etcd-silent') return false;
  if (gap.kind === 'rack-silent') return problem.part === 'machines' || problem.part === 'etcd';
  if (gap.part === 'kubernetes') return partsReadFromKubernetes.includes(problem.part);
  return gap.part === problem.part && (gap.subject === undefined || gap.subject === problem.subject);
}

/**
 * Debounces problems: one is reported once two consecutive polls have seen it, and resolved once two consecutive polls
 * have not. A single slow response therefore raises no alert. A poll that could not read a part resolves nothing in it.
 */
export function debounceProblems(
  reported: readonly StatusLine[],
  before: readonly StatusLine[],
  now: readonly StatusLine[],
): readonly StatusLine[] {
  const [wasReported, wasSeen, isSeen] = [reported, before, now].map((lines) => new Set(lines.map(keyOf)));
  const gaps = [...before, ...now].filter(({ isUnknown }) => isUnknown === true);
  const mayPersist = (line: StatusLine) => wasSeen?.has(keyOf(line)) || gaps.some((gap) => hides(gap, line));
  return [
    ...now.filter((line) => wasSeen?.has(keyOf(line)) || wasReported?.has(keyOf(line))),
    ...reported.filter((line) => !isSeen?.has(keyOf(line)) && mayPersist(line)),
  ];
}

export interface ProblemChange {
  readonly begun: readonly StatusLine[];
  readonly over: readonly StatusLine[];
}

/** Returns the problems that started and were resolved between two sets, or `undefined` if there are none. */
export function diffProblems(before: readonly StatusLine[], after: readonly StatusLine[]): ProblemChange | undefined {
  const without = (lines: readonly StatusLine[], others: readonly StatusLine[]) => {
    const keys = new Set(others.map(keyOf));
    return lines.filter((line) => !keys.has(keyOf(line)));
  };
  const [begun, over] = [without(after, before), without(before, after)];
  return begun.length + over.length === 0 ? undefined : { begun, over };
}
