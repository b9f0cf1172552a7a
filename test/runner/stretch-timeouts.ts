import { setTimeout } from 'node:timers/promises';
import { afterAll } from 'vitest';
import { deferTimeouts } from '../../simulator/time/defer-timeouts.ts';
import { loadFactor } from './load-factor.ts';

/** A test passes a shorter timeout only when it expects it to expire. */
const shortestStretched = 1000;

// A setup file of every suite. Request timeouts of code that runs in the test's process grow with the load of the
// computer, and are unchanged while it has an idle core.
afterAll(
  deferTimeouts((span) => async () => {
    if (span < shortestStretched) return;
    await setTimeout(span * (loadFactor() - 1), undefined, { ref: false });
  }),
);
