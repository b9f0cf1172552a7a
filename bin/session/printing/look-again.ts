import { seconds } from '../../../core/values/millis.ts';
import type { World } from '../world.ts';

/** Poll interval of `--watch`. Unlike for kubectl, there is no server that pushes changes. */
const pause = seconds(5);

/**
 * Prints a list, then each new or changed item, like `kubectl get -w`, until interrupted. Deletions are not reported.
 */
export async function lookAgain(world: World, look: () => Promise<readonly string[]>): Promise<void> {
  const leaving = new AbortController();
  const forget = world.onInterrupt(() => leaving.abort());
  try {
    let before = new Set<string>();
    while (!leaving.signal.aborted) {
      const parts = await look();
      for (const part of parts) if (!before.has(part)) world.out.write(`${part}\n`);
      before = new Set(parts);
      await world.clock.sleep(pause, leaving.signal);
    }
  } finally {
    forget();
  }
}
