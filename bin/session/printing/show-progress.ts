import type { OnProgress } from '../../../core/progress.ts';
import type { World } from '../world.ts';
import { ProgressLine } from './progress-line.ts';

/** Puts a title, and the counts that `work` reports, on the command's progress line while `work` runs. */
export async function showProgress<T>(
  world: Pick<World, 'talk'>,
  title: string,
  work: (onProgress?: OnProgress) => Promise<T>,
): Promise<T> {
  const line = ProgressLine.of(world);
  if (line === undefined) return work();
  const before = line.activity;
  line.activity = title;
  let isRunning = true;
  try {
    return await work((done, total) => {
      if (isRunning) line.activity = `${title}: ${done} of ${total}`;
    });
  } finally {
    isRunning = false;
    line.activity = before;
  }
}
