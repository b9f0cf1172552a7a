import type { Writable } from 'node:stream';

/**
 * Resolves once the stream has handed everything to the operating system, or its reader has gone. A pipe takes 64 KiB at
 * a time, and `process.exit` discards the rest.
 */
export function flushOutput(stream: Writable): Promise<void> {
  if (stream.writableLength === 0 || stream.destroyed) return Promise.resolve();
  return new Promise((resolve) => {
    // A reader that stops early, such as `head`, causes EPIPE, which is not an error of this command.
    stream.on('error', () => resolve());
    stream.write('', () => resolve());
  });
}
