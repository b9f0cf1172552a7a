import { seconds } from '../../../core/values/millis.ts';
import type { World } from '../world.ts';

/** Poll interval of `--watch`. Unlike for kubectl, there is no server that pushes changes. */
const pollInterval = seconds(5);

/**
 * Prints a list, then each new or changed item, like `kubectl get -w`, until interrupted. Deletions are not reported.
 */
export async function watchList(world: World, poll: () => Promise<readonly string[]>): Promise<void> {
  const interrupt = new AbortController();
  const removeHandler = world.onInterrupt(() => interrupt.abort());
  try {
    let before = new Set<string>();
    while (!interrupt.signal.aborted) {
      const parts = await poll();
      for (const part of parts) if (!before.has(part)) world.out.write(`${part}\n`);
      before = new Set(parts);
      await world.clock.sleep(pollInterval, interrupt.signal);
    }
  } finally {
    removeHandler();
  }
}
