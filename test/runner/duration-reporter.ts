import { writeFileSync } from 'node:fs';
import { relative } from 'node:path';
import type { Reporter, TestModule } from 'vitest/node';
import { suites } from './suites.ts';

/** Writes the seconds that each passed file occupied a worker. Vitest's JSON report leaves out imports and hooks. */
export default class DurationReporter implements Reporter {
  onTestRunEnd(modules: readonly TestModule[]): void {
    const durations = modules
      .filter((module) => module.ok())
      .map((module) => [relative(process.cwd(), module.moduleId), Math.ceil(secondsOf(module))]);
    const path = process.env['RACKWRIGHT_TEST_DURATIONS'];
    if (path !== undefined) writeFileSync(path, JSON.stringify(durations));
  }
}

/** A file that reports its CPU time (measure-cpu.ts) counts as long as it takes with its usual share of a core. */
function secondsOf(module: TestModule): number {
  const { collectDuration, duration } = module.diagnostic();
  const { cpuSeconds } = module.meta();
  const cores = suites.find(({ name }) => name === module.project.name)?.cores;
  return cpuSeconds === undefined || cores === undefined ? (collectDuration + duration) / 1000 : cpuSeconds / cores;
}
