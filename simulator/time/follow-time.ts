import type { Clock } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';
import { SteppedClock } from './stepped-clock.ts';
import { systemClock } from './system-clock.ts';

/** The clock of a child process that joined a `SharedTime`. The process exits when its parent disconnects. */
export async function followTime(): Promise<Clock> {
  const clock = new SteppedClock(systemClock);
  const started = Promise.withResolvers<Clock>();
  process.on('message', ({ at }: { readonly at?: number }) => {
    started.resolve(at === undefined ? systemClock : clock);
    if (at === undefined) return;
    clock.stepTo(millis(at));
    // The second callback runs after a full event loop turn, which handles all pending I/O.
    setImmediate(() => setImmediate(signalReady));
  });
  process.once('disconnect', () => process.exit(1));
  signalReady();
  return started.promise;
}

const signalReady = () => process.send?.('here');
