import type { Clock } from '../../core/ports.ts';
import { millis } from '../../core/values/millis.ts';
import { SteppedClock } from './stepped-clock.ts';
import { systemClock } from './system-clock.ts';

/** The clock of a process that joined a `SharedTime`. The process ends with whoever leads it. */
export async function followTime(): Promise<Clock> {
  const clock = new SteppedClock(systemClock);
  const begun = Promise.withResolvers<Clock>();
  process.on('message', ({ at }: { readonly at?: number }) => {
    begun.resolve(at === undefined ? systemClock : clock);
    if (at === undefined) return;
    clock.stepTo(millis(at));
    // Behind the second one lies a whole turn of the event loop, with all that had arrived.
    setImmediate(() => setImmediate(say));
  });
  process.once('disconnect', () => process.exit(1));
  say();
  return begun.promise;
}

const say = () => process.send?.('here');
