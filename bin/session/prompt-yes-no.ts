import { promptLine } from '../../ui/renderers/prompt-line.ts';
import { openSink } from '../../ui/renderers/sink.ts';
import type { World } from './world.ts';

/** Prompts for a yes or no. Returns false if standard input is not a terminal. */
export async function promptYesNo(question: string, { input, out }: Pick<World, 'input' | 'out'>): Promise<boolean> {
  if (input.isTTY !== true) return false;
  const typed = await promptLine(`${question} [y/N] `, { input, sink: openSink(out) }, new AbortController().signal);
  return /^\s*y(es)?\s*$/i.test(typed ?? '');
}
