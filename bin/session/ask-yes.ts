import { askLine } from '../../ui/renderers/ask-line.ts';
import { openSink } from '../../ui/renderers/sink.ts';
import type { World } from './world.ts';

/** Whether somebody before a terminal says yes to what was shown; no where nobody can be asked. */
export async function askYes(question: string, { input, out }: Pick<World, 'input' | 'out'>): Promise<boolean> {
  if (input.isTTY !== true) return false;
  const typed = await askLine(`${question} [y/N] `, { input, sink: openSink(out) }, new AbortController().signal);
  return /^\s*y(es)?\s*$/i.test(typed ?? '');
}
