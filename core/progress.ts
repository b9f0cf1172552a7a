import type { Clock } from './ports.ts';
import { type Millis, seconds } from './values/millis.ts';

/** Receives the number of finished items each time it changes. */
export type OnProgress = (done: number, total: number) => void;

export interface Progress {
  readonly done: number;
  readonly total: number;
}

/** Work that ends sooner shows no progress. */
const quietFor: Millis = seconds(2);

/** Runs `work`. From two seconds on, calls `show` at intervals with the progress that it last reported. */
export async function trackProgress<T>(
  work: (onProgress: OnProgress) => Promise<T>,
  { clock, every, show }: { clock: Pick<Clock, 'sleep'>; every: Millis; show: (progress?: Progress) => void },
): Promise<T> {
  const finished = new AbortController();
  let latest: Progress | undefined;
  const report = async () => {
    await clock.sleep(quietFor, finished.signal);
    while (!finished.signal.aborted) {
      show(latest);
      await clock.sleep(every, finished.signal);
    }
  };
  void report();
  try {
    return await work((done, total) => {
      latest = { done, total };
    });
  } finally {
    finished.abort();
  }
}

/** Like `Promise.all`, and reports how many have settled. */
export function allWithProgress<T>(tasks: readonly Promise<T>[], onProgress?: OnProgress): Promise<T[]> {
  let done = 0;
  onProgress?.(done, tasks.length);
  return Promise.all(tasks.map((task) => task.finally(() => onProgress?.(++done, tasks.length))));
}
