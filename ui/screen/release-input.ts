import { setImmediate } from 'node:timers/promises';
import type { InputStream } from '../renderers/prompt-line.ts';

/**
 * Stops reading the terminal so that another reader can take over. Node stops one event loop turn after `pause`, and
 * not at all if a listener has only just been removed. Until then it would consume the next reader's input.
 */
export async function releaseInput(input: InputStream): Promise<void> {
  await setImmediate();
  input.pause();
  await setImmediate();
}
