import { existsSync, globSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { TestFile } from './select-tests.ts';
import { type Suite, suites } from './suites.ts';

const durationsPath = 'test/durations.json';

/** Assumed for a file without a recorded duration. */
const unrecordedSeconds = 120;

interface Durations {
  /** Estimated seconds of a Go build on a new machine, by the module that starts it. */
  readonly builds: Readonly<Record<string, number>>;
  /** Seconds of each test file in a run of `--all`, with its programs already built. */
  readonly files: Readonly<Record<string, number>>;
}

const readDurations = (): Durations => JSON.parse(readFileSync(durationsPath, 'utf8')) as Durations;

/** Lists the files of these suites, by default all but `unit` and `talos`, with their recorded costs. */
export function listTestFiles(listed: readonly Suite[] = suites): readonly TestFile[] {
  const { builds, files } = readDurations();
  return listed.flatMap((suite) =>
    globSync(`test/${suite.name}/**/*.test.ts`)
      .toSorted()
      .map((path) => {
        const modules = importedTestModules(path);
        return {
          path,
          suite,
          seconds: files[path] ?? unrecordedSeconds,
          builds: Object.fromEntries(Object.entries(builds).filter(([module]) => modules.has(module))),
        };
      }),
  );
}

/** Sorts files by recorded duration, the longest first. A file without one counts as long. */
export function longestFirst<File>(all: readonly File[], pathOf: (file: File) => string): File[] {
  const { files } = readDurations();
  const secondsOf = (file: File) => files[pathOf(file)] ?? unrecordedSeconds;
  return all.toSorted((a, b) => secondsOf(b) - secondsOf(a));
}

/** Stores measured durations, and drops those of files that no longer exist. */
export function recordDurations(measured: ReadonlyMap<string, number>): void {
  const { builds, files } = readDurations();
  const entries = Object.entries({ ...files, ...Object.fromEntries(measured) })
    .filter(([path]) => existsSync(path))
    .toSorted(([a], [b]) => a.localeCompare(b, 'en'));
  writeFileSync(durationsPath, `${JSON.stringify({ builds, files: Object.fromEntries(entries) }, null, 2)}\n`);
}

/** The file itself and every module below test/ that it imports, directly or not. */
function importedTestModules(path: string, found = new Set<string>()): ReadonlySet<string> {
  if (found.has(path) || !path.startsWith('test/') || !existsSync(path)) return found;
  found.add(path);
  for (const [, relative = ''] of readFileSync(path, 'utf8').matchAll(/^import (?!type )[^;]*? from '(\.[^']+\.ts)'/gm))
    importedTestModules(join(dirname(path), relative), found);
  return found;
}
