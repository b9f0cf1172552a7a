import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';

/** Writes the seconds that each passed file occupied a worker. Vitest's JSON report leaves out imports and hooks. */
export default class DurationReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const durations = modules
      .filter((module) => module.ok())
      .map((module) => {
        const { collectDuration, duration } = module.diagnostic();
        return [relative(process.cwd(), module.moduleId), Math.ceil((collectDuration + duration) / 1000)];
      });
    const path = process.env['RACKWRIGHT_TEST_DURATIONS'];
    if (path !== undefined) writeFileSync(path, JSON.stringify(durations));
  }
}
