import { planRun, type RunPlan } from './runner/plan-run.ts';
import { isolationWrapper, runTool } from './runner/run-tool.ts';
import { type Outcome, runVitest } from './runner/run-vitest.ts';
import { build, buildTestPrograms, type Check, staticChecks } from './runner/static-checks.ts';
import { acceptanceSuite, lanes, type Suite, suites, unitSuite } from './runner/suites.ts';
import { recordDurations } from './runner/test-files.ts';

/** `npm test [SUITE … | --ci | --all]`, as described in docs/testing.md. The last line counts passes and failures. */
const plan = planOrExit();
for (const line of plan.summary) console.log(line);
if (plan.isListOnly) process.exit(0);
if (plan.seed !== undefined) process.env['RACKWRIGHT_TEST_SEED'] = plan.seed;

const outcomes: Outcome[] = [];
const skipped: string[] = [];
const hasTests = plan.hasUnit || plan.files.length > 0;
const checks = plan.checks.flatMap((name) => staticChecks[name]);
// Some tests start the built command.
outcomes.push(...(await Promise.all((checks.length === 0 && hasTests ? [build] : checks).map(runCheck))));
if (plan.files.length > 0) outcomes.push(await runCheck(buildTestPrograms));
if (plan.hasUnit) await runSuite(unitSuite, []);

const isolation = plan.files.length > 0 ? isolationWrapper() : undefined;
// Without a network namespace `sim` would share loopback addresses with other suites, so the lanes take turns.
if (isolation === undefined) for (const lane of lanes) await runLane(lane);
else await Promise.all(lanes.map(runLane));

if (plan.isRecording) {
  const measured = outcomes.flatMap(({ durations = [] }) => [...durations]);
  recordDurations(new Map(measured.filter(([path]) => plan.files.some((file) => file.path === path))));
}

const isCi = process.env['CI'] === 'true';
const failures = [...outcomes.flatMap((outcome) => outcome.failures), ...(isCi ? skipped : [])];
if (!isCi && skipped.length > 0) console.log(['\nSkipped:', ...skipped].join('\n  '));
if (failures.length > 0) console.log(['\nFailed:', ...failures].join('\n  '));
console.log(`\n${outcomes.reduce((sum, { passed }) => sum + passed, 0)} passed, ${failures.length} failed`);
process.exitCode = failures.length === 0 ? 0 : 1;

function planOrExit(): RunPlan {
  try {
    return planRun(process.argv.slice(2));
  } catch (thrown) {
    console.error(thrown instanceof Error ? thrown.message : String(thrown));
    return process.exit(4);
  }
}

async function runCheck(check: Check): Promise<Outcome> {
  const isOk = (await runTool(check)) === 0;
  console.log(`${isOk ? 'ok    ' : 'FAILED'} ${check.join(' ')}`);
  return isOk ? { passed: 1, failures: [] } : { passed: 0, failures: [check.join(' ')] };
}

async function runLane(lane: Suite['lane']): Promise<void> {
  for (const suite of [...suites, acceptanceSuite].filter((one) => one.lane === lane)) {
    const files = plan.files.filter((file) => file.suite === suite).map(({ path }) => path);
    if (files.length > 0) await runSuite(suite, files, lane === 'simulated' ? isolation : undefined);
  }
}

async function runSuite(suite: Suite, files: readonly string[], wrapper?: readonly string[]): Promise<void> {
  const missing = suite.needs.filter((need) => !need.isPresent()).map(({ what, from }) => `${what} (from ${from})`);
  if (missing.length > 0) {
    skipped.push(`${suite.name}: missing ${missing.join(', ')}`);
    return;
  }
  console.log(`\n=== ${suite.name}: ${suite.proves}`);
  outcomes.push(await runVitest(suite, files, wrapper));
}
