import { existsSync, readFileSync } from 'node:fs';
import { describe, expect, it } from 'vitest';
import { affectedTests } from './affected-tests.ts';
import { planRun } from './plan-run.ts';
import { estimateSeconds, safetySet, selectTests } from './select-tests.ts';
import { listTestFiles, longestFirst } from './test-files.ts';

const real = listTestFiles();
const paths = real.map(({ path }) => path);
const files = real.map((file) => ({ ...file, seconds: 60, builds: {} }));
const select = (seed: string, changedPaths: string[] = [], budgetSeconds = 720) =>
  selectTests({ files, changedPaths, seed, budgetSeconds });
const pathsOf = (entries: readonly { file: { path: string } }[]) => entries.map(({ file }) => file.path);

describe('selectTests', () => {
  it('runs the safety set and one more file even without a budget, and defers everything else', () => {
    const { selected, deferred } = select('a', [], 0);
    expect(pathsOf(selected.slice(0, -1)).toSorted()).toEqual(safetySet.toSorted());
    expect(deferred).toHaveLength(files.length - safetySet.length - 1);
  });

  it('fills the budget without exceeding it', () => {
    const seconds = estimateSeconds(select('a').selected.map(({ file }) => file));
    expect(seconds).toBeLessThanOrEqual(720);
    expect(seconds).toBeGreaterThan(660);
  });

  it('repeats the selection for one commit and reaches every file over many commits', () => {
    expect(select('a')).toEqual(select('a'));
    const reached = new Set(Array.from({ length: 100 }, (_, seed) => pathsOf(select(`${seed}`).selected)).flat());
    expect(paths.filter((path) => !reached.has(path))).toEqual([]);
  });

  it.each(['a', 'b', 'c'])('prefers the files that a change calls for to the sample (seed %s)', (seed) => {
    expect(pathsOf(select(seed, ['ui/run/any.ts']).selected)).toEqual(
      expect.arrayContaining(paths.filter((path) => path.startsWith('test/terminal/'))),
    );
  });

  it('runs a file of each suite for a change to shared code', () => {
    const { selected } = select('a', ['package-lock.json']);
    const required = selected.filter(({ reason }) => reason !== 'sample').map(({ file }) => file.suite.name);
    expect(new Set(required)).toEqual(new Set(files.map(({ suite }) => suite.name)));
  });

  it('fails when a file of the safety set is gone', () => {
    const rest = files.filter(({ path }) => path !== safetySet[0]);
    expect(() => selectTests({ files: rest, changedPaths: [], seed: 'a', budgetSeconds: 0 })).toThrow(safetySet[0]);
  });
});

describe('estimateSeconds', () => {
  const host = { name: 'peers', lane: 'host', workers: 2, cores: 0.5 } as const;
  const file = { path: '', suite: host, seconds: 10, builds: { flux: 100 } };
  const simulated = { ...file, suite: { ...host, name: 'sim', lane: 'simulated' } as const, builds: {} };

  it('starts the longest file first, counts a shared build once, and takes the slowest lane', () => {
    expect(estimateSeconds([file, file, { ...file, seconds: 30 }, simulated])).toBe(100 + 30);
  });

  it('takes the CPU time when the lanes need more than two cores', () => {
    const busy = [file, simulated].map((one) => ({ ...one, seconds: 300, suite: { ...one.suite, cores: 2 } }));
    expect(estimateSeconds(busy)).toBe(100 + 600);
  });
});

describe('affectedTests', () => {
  it.each([
    ['pxe/tftp/any.ts', 'test/interop/boot/tftp-clients.test.ts'],
    ['node-agent/any.ts', 'test/kernel/node-agent.test.ts'],
    ['talos/patch/any.ts', 'test/peers/patch-oracle.test.ts'],
    ['agent/disruption/drain/any.ts', 'test/peers/kwok/upgrade.test.ts'],
    ['agent/rotate/any.ts', 'test/sim/operations/rotate.test.ts'],
    ['docs/runbooks/any.md', 'test/sim/recover/kill-recover.test.ts'],
    ['test/attack/impostor.test.ts', 'test/attack/impostor.test.ts'],
  ])('maps %s to %s', (changed, test) => {
    const { files: affected, hasSharedChange } = affectedTests([changed], paths);
    expect(affected).toContain(test);
    expect(hasSharedChange).toBe(false);
  });

  it('adds nothing for documentation and unit tests', () => {
    expect(affectedTests(['README.md', 'pxe/any.test.ts'], paths)).toEqual({
      files: new Set(),
      hasSharedChange: false,
    });
  });
});

describe('the recorded durations', () => {
  it('name only files that exist', () => {
    const recorded = JSON.parse(readFileSync('test/durations.json', 'utf8')) as Record<string, object>;
    const named = Object.values(recorded).flatMap((seconds) => Object.keys(seconds));
    expect(named.filter((path) => !existsSync(path))).toEqual([]);
  });

  it('let the safety set and any other file end within 30 minutes, after 8 for setup and unit tests', () => {
    const safe = real.filter(({ path }) => safetySet.includes(path));
    const tooLong = real.filter((file) => estimateSeconds([...new Set([...safe, file])]) > 22 * 60);
    expect(tooLong.map(({ path }) => path)).toEqual([]);
  });

  it('put the longest file first', () => {
    const sorted = longestFirst(real, ({ path }) => path).map(({ seconds }) => seconds);
    expect(sorted).toEqual(real.map(({ seconds }) => seconds).toSorted((a, b) => b - a));
  });

  it('charge a build to the files that import its module indirectly', () => {
    const { builds = {} } = real.find(({ path }) => path === 'test/peers/platform/profiles.test.ts') ?? {};
    expect(builds).toHaveProperty(['test/peers/flux-controllers/build-flux.ts']);
  });
});

describe('planRun', () => {
  it('plans every file for --all, and only a suite for its name', () => {
    expect(planRun(['--all'])).toMatchObject({ checks: ['ground'], hasUnit: true, files: { length: real.length } });
    expect(planRun(['kernel'])).toMatchObject({ checks: [], hasUnit: false, files: [{ suite: { name: 'kernel' } }] });
  });

  it('plans the acceptance suite only when it is named', () => {
    expect(planRun(['talos']).files).toMatchObject([{ suite: { name: 'talos' } }]);
    expect(planRun(['--all']).files.map(({ suite }) => suite.name)).not.toContain('talos');
  });

  it.each([[['simm']], [['--all', '--ci']], [['--cii']]])('refuses %j', (args) => {
    expect(() => planRun(args)).toThrow(/suite|option/);
  });
});
