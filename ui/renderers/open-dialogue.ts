import { releaseInput } from '../screen/release-input.ts';
import { wrapText } from '../text/fit-text.ts';
import { printable } from '../text/printable.ts';
import { promptLine } from './prompt-line.ts';
import type { RendererOptions } from './renderer.ts';
import { openSink } from './sink.ts';

/** Opens a line-based dialogue that works with any terminal and screen reader. */
export function openDialogue({ out, input }: Pick<RendererOptions, 'out' | 'input'>) {
  const sink = openSink(out);
  return {
    say: (line: string): void => {
      const text = printable(line.trimStart(), { isUtf8: false });
      sink.write(`${wrapText(text, 79, ' '.repeat(line.length - line.trimStart().length)).join('\n')}\n`);
    },
    /** Returns `undefined` on EOF or when `signal` aborts. */
    readLine: async (prompt: string, signal: AbortSignal): Promise<string | undefined> => {
      await releaseInput(input);
      return promptLine(prompt, { input, sink }, signal);
    },
  };
}
