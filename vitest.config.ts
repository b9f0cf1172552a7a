import { defineConfig } from 'vitest/config';

const suite = (name: string, include: string[], testTimeoutMs: number, hookTimeoutMs = testTimeoutMs) => ({
  extends: true as const,
  test: {
    name,
    include,
    testTimeout: testTimeoutMs,
    hookTimeout: hookTimeoutMs,
    // Unit test files share loaded modules, which halves their time.
    ...(name === 'unit' && { isolate: false, setupFiles: 'test/fakes/reset-timeouts.ts' }),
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
    projects: [
      suite(
        'unit',
        ['!(test|dist|node_modules)/**/*.test.{ts,tsx}', 'test/{runner,compatibility,docs}/*.test.ts'],
        30_000,
      ),
      onRacks(suite('sim', ['test/sim/**/*.test.ts'], 600_000)),
      onRacks(suite('attack', ['test/attack/**/*.test.ts'], 300_000)),
      suite('interop', ['test/interop/**/*.test.ts'], 60_000),
      suite('terminal', ['test/terminal/**/*.test.ts'], 400_000),
      suite('packages', ['test/packages/**/*.test.ts'], 600_000),
      suite('firmware', ['test/firmware/**/*.test.ts'], 300_000),
      suite('kernel', ['test/kernel/**/*.test.ts'], 300_000, 600_000),
      // A peer is built in the hook that first needs it.
      suite('peers', ['test/peers/**/*.test.ts'], 60_000, 1_800_000),
      suite('talos', ['test/talos/**/*.test.ts'], 3_600_000),
    ],
  },
});
