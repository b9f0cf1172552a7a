import { existsSync, readFileSync } from 'node:fs';
import { afterAll } from 'vitest';

declare module 'vitest' {
  interface TaskMeta {
    /** The CPU time of a test file and of the commands that it ran. */
    cpuSeconds?: number;
  }
}

const statPath = '/proc/self/stat';

/** Adds utime, stime, cutime and cstime, which are fields 14 to 17 and count hundredths of a second. */
function readCpuSeconds(): number {
  const fromThird = readFileSync(statPath, 'utf8').split(') ').at(-1)?.split(' ') ?? [];
  return fromThird.slice(11, 15).reduce((sum, ticks) => sum + Number(ticks), 0) / 100;
}

// A setup file of the suite that runs at low priority, where wall time only tells how busy the other suites were.
if (existsSync(statPath)) {
  const before = readCpuSeconds();
  // Vitest requires a destructuring pattern for the context.
  afterAll(({}, file) => {
    file.meta.cpuSeconds = readCpuSeconds() - before;
  });
}
