/** A text output stream: stdout, stderr or a test double. */
export interface OutputStream extends NodeJS.WritableStream {
  readonly isTTY?: boolean;
  readonly columns?: number;
  readonly rows?: number;
}

export interface Sink {
  write(text: string): void;
  /** Resolves when all output is flushed, or when the reader is gone. */
  flush(): Promise<void>;
}

/**
 * Wraps a stream and ignores writes after an error. A closed pipe or terminal hangup ends the output, never the run.
 */
export function openSink(stream: OutputStream): Sink {
  let isGone = false;
  const gone = new Promise<void>((resolve) => {
    stream.on('error', () => {
      isGone = true;
      resolve();
    });
  });
  return {
    write: (text) => {
      if (!isGone) stream.write(text);
    },
    flush: () => Promise.race([gone, new Promise<void>((resolve) => isGone || stream.write('', () => resolve()))]),
  };
}
