import { spawn } from 'node:child_process';
import { mkdtempSync, readFileSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, relative } from 'node:path';
import { limitOfAllMinutes, type Suite, suites } from './suites.ts';

/**
 * `npm test [SUITE …] [--all]`: runs the suites one after another, names each that it had to leave out and why, and ends with a
 * line that counts. Alone it runs what a change should pass before it is shown to somebody; `--all` is what CI runs, and what
 * is left out fails there.
 */
interface Count {
  readonly passed: number;
  readonly failed: number;
}

const isCi = process.env['CI'] === 'true';
const words = process.argv.slice(2);
const isAll = words.includes('--all');
const named = words.filter((word) => word !== '--all');
const unknown = named.filter((name) => !suites.some((suite) => suite.name === name));
if (unknown.length > 0) {
  console.error(`There is no suite ${unknown.join(', ')}; there are ${suites.map(({ name }) => name).join(', ')}.`);
  process.exit(4);
}
const isWanted = ({ name, when }: Suite) =>
  named.length > 0 ? named.includes(name) : when === 'always' || when === (isAll ? 'all' : 'everyday');
const chosen = suites.filter(isWanted);

const end = performance.now() + limitOfAllMinutes * 60_000;
const leftOut: string[] = [];
const failures: string[] = [];
let total: Count = { passed: 0, failed: 0 };
const add = ({ passed, failed }: Count) => {
  total = { passed: total.passed + passed, failed: total.failed + failed };
};

console.log(`${chosen.map(({ name }) => name).join(', ')}: about ${renderSpan(chosen)} on two cores`);
const ahead = new Map(
  chosen.flatMap(({ name, ahead: script }) => (script ? [[name, beginAhead(script)] as const] : [])),
);
// Some tests start the built command.
if (!chosen.some(({ runs }) => 'commands' in runs)) await exec(['tsc', '--build'], 10);
for (const [at, suite] of chosen.entries()) {
  const missing = suite.needs.filter((need) => !need.isThere()).map(({ what, from }) => `${what} (from ${from})`);
  if (missing.length > 0) {
    leftOut.push(`${suite.name} (${suite.proves}): missing ${missing.join(', ')}`);
    continue;
  }
  console.log(`\n=== ${suite.name}: ${suite.proves} (about ${renderSpan(chosen.slice(at))} to the end)`);
  await ahead.get(suite.name);
  add(await run(suite));
}

if (leftOut.length > 0) console.log(`\nLeft out${isCi ? ', which fails with CI=true' : ''}:`);
for (const line of leftOut) console.log(`  ${line}`);
if (isCi) add({ passed: 0, failed: leftOut.length });
// Once more at the end: whoever reads a long log reads its last lines.
if (failures.length > 0) console.log('\nFailed:');
for (const line of failures) console.log(`  ${line}`);
if (!isAll && named.length === 0) console.log('\nEverything that CI runs: npm test -- --all');
console.log(`\n${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed === 0 ? 0 : 1;

function renderSpan(some: readonly Suite[]): string {
  const seconds = some.reduce((sum, { takesSeconds }) => sum + takesSeconds, 0);
  return seconds < 90 ? `${seconds} s` : `${Math.ceil(seconds / 60)} min`;
}

async function run({ runs, limitMinutes }: Suite): Promise<Count> {
  if ('project' in runs) return runVitest(runs, limitMinutes);
  const results = await Promise.all(
    runs.commands.map(async (command) => {
      const code = await exec(command, limitMinutes);
      console.log(`${code === 0 ? 'ok    ' : 'FAILED'} ${command.join(' ')}`);
      if (code !== 0) failures.push(command.join(' '));
      return code;
    }),
  );
  const failed = results.filter((code) => code !== 0).length;
  return { passed: results.length - failed, failed };
}

interface VitestReport {
  readonly numPassedTests: number;
  readonly numFailedTests: number;
  readonly numPendingTests: number;
  readonly numTodoTests: number;
  readonly testResults: readonly {
    readonly name: string;
    readonly status: string;
    readonly message: string;
    readonly assertionResults: readonly { readonly fullName: string; readonly status: string }[];
  }[];
}

/** A line for each test that did not pass, and for each file that could not be loaded. */
function nameFailures({ testResults }: VitestReport): readonly string[] {
  return testResults.flatMap(({ name, status, message, assertionResults }) => {
    const bad = assertionResults.filter(({ status: of }) => of !== 'passed');
    const file = relative(process.cwd(), name);
    if (bad.length === 0 && status === 'failed') return [`${file}: ${message.split('\n', 1)[0]}`];
    return bad.map(({ fullName, status: of }) => `${file}: ${fullName}${of === 'failed' ? '' : ` (${of})`}`);
  });
}

type VitestRun = Extract<Suite['runs'], { readonly project: string }>;

async function runVitest({ project, files = [], workers = 1 }: VitestRun, limitMinutes: number): Promise<Count> {
  const folder = mkdtempSync(join(tmpdir(), 'rackwright-test-'));
  const report = join(folder, 'report.json');
  try {
    const reporters = ['--reporter=default', '--reporter=json', `--outputFile.json=${report}`];
    const wishes = ['--project', project, `--maxWorkers=${workers}`, ...files];
    const code = await exec(['vitest', 'run', ...wishes, ...reporters], limitMinutes);
    const result = JSON.parse(readFileSync(report, 'utf8')) as VitestReport;
    const { numPassedTests, numFailedTests, numPendingTests, numTodoTests } = result;
    failures.push(...nameFailures(result));
    // A skipped test proves nothing; a file that could not be loaded has no test that could fail.
    const skipped = numPendingTests + numTodoTests;
    const failed = numFailedTests + (isCi ? skipped : 0);
    if (failed === 0 && code !== 0) failures.push(`${project}: ended with ${code}, though no test failed`);
    return { passed: numPassedTests, failed: failed === 0 && code !== 0 ? 1 : failed };
  } catch (thrown) {
    failures.push(`${project}: gave no report: ${String(thrown)}`);
    return { passed: 0, failed: 1 };
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

/** Resolves when the script has ended, however it did: the suite does by itself what is lacking. */
function beginAhead(script: string): Promise<void> {
  const child = spawn('chrt', ['--idle', '0', process.execPath, script], { stdio: 'ignore', timeout: 50 * 60_000 });
  return new Promise((resolve) => {
    child.on('error', () => resolve());
    child.on('exit', () => resolve());
  });
}

/** The exit code; of a command that was ended at its limit, one that no command gives. */
function exec([command = '', ...args]: readonly string[], limitMinutes: number): Promise<number> {
  return new Promise((resolve) => {
    const child = spawn(join('node_modules', '.bin', command), args, { stdio: ['ignore', 'inherit', 'inherit'] });
    const limitMs = Math.max(0, Math.min(limitMinutes * 60_000, end - performance.now()));
    const limit = setTimeout(() => {
      const minutes = Math.round(limitMs / 60_000);
      console.error(`\n${command} ${args.join(' ')}: still running after ${minutes} minutes, and ended`);
      child.kill('SIGTERM');
      setTimeout(() => child.kill('SIGKILL'), 10_000).unref();
    }, limitMs);
    const settle = (code: number) => {
      clearTimeout(limit);
      resolve(code);
    };
    child.on('error', () => settle(127));
    child.on('exit', (code) => settle(code ?? 124));
  });
}
