import { setImmediate as endOfTurn } from 'node:timers/promises';

/**
 * For streams that are to hold up nobody else, however many there are: of all that are given to the returned function one reads its
 * next piece at a time, and one in each turn of the event loop.
 */
export function oneAtATime(): <T>(stream: AsyncIterable<T>) => AsyncIterable<T> {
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
