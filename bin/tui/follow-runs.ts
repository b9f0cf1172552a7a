import type { StampedEvent } from '../../core/event.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { seconds } from '../../core/values/millis.ts';
import { followEvents } from '../session/printing/follow-events.ts';
import { eventLogPath } from '../session/record-events.ts';

/**
 * Yields the events of a rack's last run, then those of every later run, until the signal aborts. `isAlive` is polled
 * throughout.
 */
export async function* followRuns(
  stateDirectory: string,
  world: { readonly files: Pick<Files, 'open'>; readonly clock: Pick<Clock, 'sleep'> },
  isAlive: () => Promise<boolean>,
  signal: AbortSignal,
): AsyncGenerator<StampedEvent> {
  const path = eventLogPath(stateDirectory);
  let seenBytes: number | undefined;
  while (!signal.aborted) {
    // A short run may have started and ended since the last poll.
    const file = await world.files.open(path);
    await file?.close();
    const bytes = file?.sizeBytes ?? 0;
    if (bytes === seenBytes) await isAlive();
    else yield* followEvents({ path, ...world, isAlive, signal });
    seenBytes = bytes;
    await world.clock.sleep(seconds(1), signal);
  }
}
