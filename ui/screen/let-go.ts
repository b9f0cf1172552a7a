import { setImmediate } from 'node:timers/promises';
import type { InputStream } from '../renderers/ask-line.ts';

/**
 * Node stops reading a terminal one turn of its event loop after it was told to, and not while somebody who listened has only just
 * left: until then it would take letters from whoever is to have them next, and he would hear none.
 */
export async function letGo(input: InputStream): Promise<void> {
  await setImmediate();
  input.pause();
  await setImmediate();
}
