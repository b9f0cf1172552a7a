import { defineConfig } from 'vitest/config';
import { hangLimit } from './test/runner/hang-limit.ts';
import { LongestFirstSequencer } from './test/runner/longest-first-sequencer.ts';

/** `npm run test:kills` repeats an operation hundreds of times in one test. */
const testLimit = process.env['RACKWRIGHT_EVERY_RECORD'] === '1' ? 30 * hangLimit : 3 * hangLimit;

/** Their files share loaded modules. Loading the simulator or the product takes longer than many files run. */
const sharesModules = (name: string) => ['unit', 'sim'].includes(name);

/** A test may run longer than one of its waits, so that a hang is reported by the wait. */
const suite = (name: string, include: string[], testTimeout = testLimit) => ({
  extends: true as const,
  test: {
    name,
    include,
    testTimeout,
    // A hook may build a peer or download a kernel.
    hookTimeout: 2 * testTimeout,
    expect: { poll: { timeout: hangLimit } },
    setupFiles: [
      'test/runner/stretch-timeouts.ts',
      ...(sharesModules(name) ? ['test/fakes/reset-timeouts.ts', 'test/fakes/forget-filled-values.ts'] : []),
      ...(name === 'sim' ? ['test/runner/measure-cpu.ts'] : []),
    ],
    isolate: !sharesModules(name),
  },
});

/** For suites that run the bundled command against a simulated rack. */
const onRacks = (project: ReturnType<typeof suite>) => ({
  ...project,
  test: { ...project.test, globalSetup: 'test/sim/harness/bundle-program.ts' },
});

/** One project per suite; test/runner/suites.ts says what each needs. No retries: a flaky test is a bug. */
export default defineConfig({
  test: {
    retry: 0,
    sequence: { sequencer: LongestFirstSequencer },
    projects: [
      suite(
        'unit',
        ['!(test|dist|node_modules)/**/*.test.{ts,tsx}', 'test/{runner,compatibility,docs}/*.test.ts'],
        hangLimit,
      ),
      onRacks(suite('sim', ['test/sim/**/*.test.ts'])),
      onRacks(suite('attack', ['test/attack/**/*.test.ts'])),
      suite('interop', ['test/interop/**/*.test.ts']),
      suite('terminal', ['test/terminal/**/*.test.ts']),
      suite('packages', ['test/packages/**/*.test.ts']),
      suite('firmware', ['test/firmware/**/*.test.ts']),
      suite('kernel', ['test/kernel/**/*.test.ts']),
      onRacks(suite('peers', ['test/peers/**/*.test.ts'])),
      suite('talos', ['test/talos/**/*.test.ts'], 6 * hangLimit),
    ],
  },
});
