import type { Clock } from '../../../core/ports.ts';
import { type Millis, minutes } from '../../../core/values/millis.ts';

const gracePeriod: Millis = minutes(2);

export const pendingRequestReason = 'LINSTOR may still be creating the pool from an earlier request';

/**
 * LINSTOR continues a request after its client disconnects. Returns a function that says whether it may still be
 * working: true for two minutes from the first call.
 */
export function pendingRequestTimer(clock: Pick<Clock, 'monotonic'>): () => boolean {
  let since: Millis | undefined;
  return () => {
    since ??= clock.monotonic();
    return clock.monotonic() - since < gracePeriod;
  };
}
