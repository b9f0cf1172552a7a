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
  readonly suite: Pick<Suite, 'name' | 'lane' | 'workers' | 'cores'>;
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
 * rest, each as long as the estimate stays within the budget. The first file after the safety set runs in any case, so
 * that a very costly one gets its turn. The same request always gives the same selection.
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
      const fits =
        selected.length <= safetySet.length ||
        estimateSeconds([...selected.map((one) => one.file), file]) <= budgetSeconds;
      (fits ? selected : deferred).push({ file, reason });
    }
  return { selected, deferred };
}

/** The cores of the machine that the estimates are for. A build keeps all of them busy. */
const machineCores = 2;

/**
 * Estimates how long the files take on a new machine: the time of the slowest lane, or the time that the cores need for
 * the work of all lanes if that is longer.
 */
export function estimateSeconds(files: readonly TestFile[]): number {
  const perLane = Map.groupBy(files, ({ suite }) => suite.lane)
    .values()
    .map((lane) => {
      const perSuite = Map.groupBy(lane, ({ suite }) => suite.name).values();
      return buildSeconds(lane) + sum(perSuite.map(suiteSeconds));
    });
  const cpuSeconds = sum(files.map(({ seconds, suite }) => seconds * suite.cores));
  return Math.max(buildSeconds(files) + cpuSeconds / machineCores, ...perLane);
}

/** Counts a build that several files need once. */
const buildSeconds = (files: readonly TestFile[]): number =>
  sum(new Map(files.flatMap(({ builds }) => Object.entries(builds))).values());

/** The longest file starts first, and each further one goes to the worker that is free first. */
function suiteSeconds(files: readonly TestFile[]): number {
  const busyUntil = Array.from({ length: files[0]?.suite.workers ?? 1 }, () => 0);
  for (const { seconds } of files.toSorted((a, b) => b.seconds - a.seconds)) {
    const free = Math.min(...busyUntil);
    busyUntil[busyUntil.indexOf(free)] = free + seconds;
  }
  return Math.max(...busyUntil);
}

const sum = (numbers: Iterable<number>): number => [...numbers].reduce((total, one) => total + one, 0);
