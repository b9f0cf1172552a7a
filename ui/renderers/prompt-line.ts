import { createInterface } from 'node:readline';
import type { Sink } from './sink.ts';

export interface InputStream extends NodeJS.ReadableStream {
  readonly isTTY?: boolean;
  ref?(): unknown;
}

/**
 * Prompts for a line and returns it without the newline, or `undefined` on EOF or abort. The terminal stays in
 * canonical mode, so it handles echo, line editing and Ctrl-C.
 */
export async function promptLine(
  question: string,
  { input, sink }: { readonly input: InputStream; readonly sink: Sink },
  signal: AbortSignal,
): Promise<string | undefined> {
  if (signal.aborted || !input.readable) return undefined;
  const { promise, resolve } = Promise.withResolvers<string | undefined>();
  // Ink leaves the input unreferenced, and there may be nothing else to keep Node running.
  input.ref?.();
  const lines = createInterface({ input, terminal: false });
  const leave = () => resolve(undefined);
  lines.once('line', resolve);
  lines.once('close', leave);
  signal.addEventListener('abort', leave, { once: true });
  sink.write(question);
  try {
    return await promise;
  } finally {
    signal.removeEventListener('abort', leave);
    lines.close();
  }
}
