import { createHash } from 'node:crypto';
import { affectedTests } from './affected-tests.ts';
import type { Suite } from './suites.ts';

/** The files that every CI run includes, whatever has changed. */
export const safetySet: readonly string[] = [
  'test/sim/install-faults/kill-anywhere.test.ts',
  'test/sim/upgrade/kill-upgrade.test.ts',
  'test/interop/etcd/etcd-restore.test.ts',
  'test/firmware/firmware.test.ts',
  'test/peers/config-oracle.test.ts',
];

export interface TestFile {
  readonly path: string;
  readonly suite: Pick<Suite, 'name' | 'lane' | 'workers'>;
  /** Its recorded duration. */
  readonly seconds: number;
  /** The programs that a new machine has to build for it, with the seconds that each build takes. */
  readonly builds: Readonly<Record<string, number>>;
}

export type Reason = 'safety' | 'changed' | 'sample';

export interface Selection {
  readonly selected: readonly { readonly file: TestFile; readonly reason: Reason }[];
  /** The files that did not fit, each with the reason for which it would have run. */
  readonly deferred: readonly { readonly file: TestFile; readonly reason: Reason }[];
}

export interface SelectionRequest {
  readonly files: readonly TestFile[];
  readonly changedPaths: readonly string[];
  /** The commit hash. It orders the files, so that another commit takes another sample. */
  readonly seed: string;
  readonly budgetSeconds: number;
}

/**
 * Selects the files of a CI run: the safety set, then the files that the changed paths call for, then a sample of the
 * rest, each as long as the estimate stays within the budget. The same request always gives the same selection.
 */
export function selectTests({ files, changedPaths, seed, budgetSeconds }: SelectionRequest): Selection {
  const missing = safetySet.filter((path) => !files.some((file) => file.path === path));
  if (missing.length > 0) throw new Error(`The safety set names files that do not exist: ${missing.join(', ')}`);
  const rank = ({ path }: TestFile) => createHash('sha256').update(`${seed} ${path}`).digest('hex');
  const shuffled = files.toSorted((a, b) => rank(a).localeCompare(rank(b), 'en'));
  const affected = affectedTests(
    changedPaths,
    files.map(({ path }) => path),
  );
  const firstOfSuite = (file: TestFile) => shuffled.find(({ suite }) => suite.name === file.suite.name) === file;
  const reasonFor = (file: TestFile): Reason => {
    if (safetySet.includes(file.path)) return 'safety';
    return affected.files.has(file.path) || (affected.hasSharedChange && firstOfSuite(file)) ? 'changed' : 'sample';
  };

  const selected: Selection['selected'][number][] = [];
  const deferred: Selection['deferred'][number][] = [];
  for (const reason of ['safety', 'changed', 'sample'] as const)
    for (const file of shuffled.filter((one) => reasonFor(one) === reason)) {
      const lane = [...selected.map((one) => one.file), file].filter(({ suite }) => suite.lane === file.suite.lane);
      const fits = reason === 'safety' || estimateSeconds(lane) <= budgetSeconds;
      (fits ? selected : deferred).push({ file, reason });
    }
  return { selected, deferred };
}

/** Estimates how long the files take on a new machine: the time of the slower lane, with each build counted once. */
export function estimateSeconds(files: readonly TestFile[]): number {
  const perLane = Map.groupBy(files, ({ suite }) => suite.lane)
    .values()
    .map((lane) => {
      const builds = new Map(lane.flatMap((file) => Object.entries(file.builds)));
      const perSuite = Map.groupBy(lane, ({ suite }) => suite.name).values();
      return sum(builds.values()) + sum(perSuite.map(suiteSeconds));
    });
  return Math.max(0, ...perLane);
}

/** In the worst order the longest file starts last, when the workers have shared out all others. */
function suiteSeconds(files: readonly TestFile[]): number {
  const longest = Math.max(...files.map(({ seconds }) => seconds));
  const workers = files[0]?.suite.workers ?? 1;
  return (sum(files.map(({ seconds }) => seconds)) - longest) / workers + longest;
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((total, one) => total + one, 0);
