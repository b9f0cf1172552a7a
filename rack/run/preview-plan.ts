import { type OnProgress, type Progress, trackProgress } from '../../core/progress.ts';
import { seconds } from '../../core/values/millis.ts';
import type { OpenRack } from './open-rack.ts';

/** Runs a read-only pass over a plan with the read cache, and emits `plan.progress` if it is slow. */
export function previewPlan<T>(
  { readCache, options, ports }: OpenRack,
  preview: (onProgress: OnProgress) => Promise<T>,
): Promise<T> {
  const show = (progress?: Progress) => {
    if (progress !== undefined) options.emit({ type: 'plan.progress', ...progress });
  };
  return readCache.during(() => trackProgress(preview, { clock: ports.clock, every: seconds(5), show }));
}
