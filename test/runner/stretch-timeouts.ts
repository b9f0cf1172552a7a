import { availableParallelism, loadavg } from 'node:os';
import { setTimeout } from 'node:timers/promises';
import { afterAll } from 'vitest';
import { deferTimeouts } from '../../simulator/time/defer-timeouts.ts';

/** A test passes a shorter timeout only when it expects it to expire. */
const shortestStretched = 1000;

// A setup file of every suite. Request timeouts of code that runs in the test's process grow with the load of the
// computer, and are unchanged while it has an idle core.
afterAll(
  deferTimeouts((span) => async () => {
    if (span < shortestStretched) return;
    const [load = 0] = loadavg();
    await setTimeout(span * Math.max(0, load / availableParallelism() - 1), undefined, { ref: false });
  }),
);
