import { parseArgs } from 'node:util';
import { readCommit } from './read-commit.ts';
import { estimateSeconds, type Selection, selectTests, type TestFile } from './select-tests.ts';
import { acceptanceSuite, suites } from './suites.ts';
import { listTestFiles } from './test-files.ts';

/** For the lanes. Setup, static checks and unit tests take 8 minutes more, and the rest of 30 is for slower machines. */
const ciBudgetSeconds = 14 * 60;

/** What plain `npm test` runs besides the static checks and the unit tests. */
const everydayFile = 'test/sim/install/example-rack.test.ts';

export interface RunPlan {
  readonly checks: readonly ('ground' | 'check')[];
  readonly hasUnit: boolean;
  readonly files: readonly TestFile[];
  /** Chooses the kill points and fault schedules; see test/sim/harness/sampling.ts. */
  readonly seed: string | undefined;
  /** What is printed before the run. */
  readonly summary: readonly string[];
  readonly isListOnly: boolean;
  readonly isRecording: boolean;
}

/** Turns the arguments of `npm test` into what is run. Throws an error with a message for the user. */
export function planRun(args: readonly string[]): RunPlan {
  const flag = { type: 'boolean', default: false } as const;
  const { values, positionals: named } = parseArgs({
    args,
    options: { all: flag, ci: flag, list: flag, record: flag, base: { type: 'string' }, seed: { type: 'string' } },
    allowPositionals: true,
  });
  const known = ['ground', 'check', 'unit', 'install', ...suites.map(({ name }) => name), acceptanceSuite.name];
  const unknown = named.filter((name) => !known.includes(name));
  if (unknown.length > 0) throw new Error(`Unknown suite ${unknown.join(', ')}. The suites are ${known.join(', ')}.`);
  if ([values.all, values.ci, named.length > 0].filter(Boolean).length > 1)
    throw new Error('Give only one of --all, --ci and suite names.');

  const all = listTestFiles();
  const options = { isListOnly: values.list, isRecording: values.record, seed: values.seed };
  const always = { ...options, checks: ['ground'], hasUnit: true } as const;
  if (values.ci) {
    const { hash, base, changedPaths } = readCommit(values.base);
    const seed = values.seed ?? hash;
    const selection = selectTests({ files: all, changedPaths, seed, budgetSeconds: ciBudgetSeconds });
    const files = selection.selected.map(({ file }) => file);
    const heading = `Seed ${seed}; paths changed ${base}: ${changedPaths.length}`;
    return { ...always, seed, files, summary: [heading, ...renderSelection(selection), renderEstimate(files)] };
  }
  if (values.all) return { ...always, files: all, summary: [renderEstimate(all)] };
  const names = named.length > 0 ? named : ['ground', 'unit', 'install'];
  const files = [...all, ...listTestFiles([acceptanceSuite])].filter(
    ({ suite, path }) => names.includes(suite.name) || (names.includes('install') && path === everydayFile),
  );
  return {
    ...options,
    checks: (['ground', 'check'] as const).filter((name) => names.includes(name)),
    hasUnit: names.includes('unit'),
    files,
    summary: files.length === 0 ? [] : [renderEstimate(files)],
  };
}

const renderEstimate = (files: readonly TestFile[]): string =>
  `Test files beyond the unit tests: ${files.length}, about ${Math.ceil(estimateSeconds(files) / 60)} min on a new machine with two cores`;

function renderSelection({ selected, deferred }: Selection): readonly string[] {
  const rows = (verdict: string, entries: Selection['selected']) =>
    entries
      .map(({ file, reason }) => `  ${verdict.padEnd(9)}${reason.padEnd(8)}${file.path} (${file.seconds} s)`)
      .toSorted();
  const isTooBroad = deferred.some(({ reason }) => reason === 'changed');
  return [
    ...rows('run', selected),
    ...rows('deferred', deferred),
    ...(isTooBroad ? ['The change calls for more files than fit into one run. Run npm test -- --all as well.'] : []),
  ];
}
