import { setImmediate as endOfTurn } from 'node:timers/promises';

/**
 * Returns a wrapper for low-priority streams. Of all wrapped streams, only one reads a chunk per event loop turn, so
 * they cannot delay other work however many there are.
 */
export function createStreamThrottle(): <T>(stream: AsyncIterable<T>) => AsyncIterable<T> {
  let last: Promise<unknown> = Promise.resolve();
  const inTurn = <T>(read: () => Promise<T>): Promise<T> => {
    const reading = last.then(read);
    last = reading.then(endOfTurn, endOfTurn);
    return reading;
  };
  return async function* (stream) {
    const pieces = stream[Symbol.asyncIterator]();
    try {
      for (;;) {
        const piece = await inTurn(() => pieces.next());
        if (piece.done === true) return;
        yield piece.value;
      }
    } finally {
      await pieces.return?.();
    }
  };
}
