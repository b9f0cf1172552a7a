import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { runTool } from './run-tool.ts';
import type { Suite } from './suites.ts';

export interface Outcome {
  readonly passed: number;
  /** One line for each failure. */
  readonly failures: readonly string[];
  /** Seconds of each test file that passed. */
  readonly durations?: ReadonlyMap<string, number>;
}

interface FileReport {
  readonly name: string;
  readonly status: string;
  readonly message: string;
  readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
}

const reporters = ['default', 'json', './test/runner/duration-reporter.ts', './test/runner/failure-reporter.ts'].map(
  (one) => `--reporter=${one}`,
);

/** Runs the given files of a suite, or all of them. With `CI=true` a skipped test fails, because it proves nothing. */
export async function runVitest(
  { name, workers }: Suite,
  files: readonly string[] = [],
  wrapper: readonly string[] = [],
): Promise<Outcome> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwright-test-'));
  const [reportPath, durationsPath] = [join(folder, 'report.json'), join(folder, 'durations.json')];
  try {
    const options = ['--project', name, `--maxWorkers=${workers}`, `--outputFile.json=${reportPath}`, ...reporters];
    const code = await runTool(['vitest', 'run', ...options, ...files], {
      wrapper: [...wrapper, 'env', `RACKWRIGHT_TEST_DURATIONS=${durationsPath}`],
    });
    const report = readJson(reportPath) as { numPassedTests: number; testResults: readonly FileReport[] };
    const failures = report.testResults.flatMap(failuresOf);
    if (failures.length === 0 && code !== 0) failures.push(`${name}: exit code ${code}, although no test failed`);
    return {
      passed: report.numPassedTests,
      failures,
      durations: new Map(readJson(durationsPath) as [string, number][]),
    };
  } catch (thrown) {
    return { passed: 0, failures: [`${name}: vitest wrote no report: ${String(thrown)}`] };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'));

function failuresOf({ name, status, message, assertionResults }: FileReport): readonly string[] {
  const file = relative(process.cwd(), name);
  const bad = assertionResults.filter((test) =>
    process.env['CI'] === 'true' ? test.status !== 'passed' : test.status === 'failed',
  );
  // A file that cannot be loaded, or whose hook throws, has no failed test.
  if (bad.length === 0 && status === 'failed') return [`${file}: ${message.split('\n', 1)[0]}`];
  return bad.map((test) => `${file}: ${test.fullName}${test.status === 'failed' ? '' : ` (${test.status})`}`);
}
