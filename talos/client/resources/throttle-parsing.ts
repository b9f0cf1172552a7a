/** Bytes processed per event loop turn across all reads. Takes a few milliseconds even for worst-case input. */
const maxBytesPerTurn = 16 * 1024;

let bytesThisTurn = 0;
let next: Promise<void> | undefined;

/**
 * Resolves when this many bytes of response data may be processed. Yielding between batches keeps the boot server
 * responsive, whatever machines send.
 */
export async function throttleParsing(bytes: number): Promise<void> {
  while (bytesThisTurn > 0 && bytesThisTurn + bytes > maxBytesPerTurn) await next;
  bytesThisTurn += bytes;
  next ??= new Promise((resolve) => {
    // oxlint-disable-next-line no-restricted-globals -- lets the others have their turn, and waits for no time
    setImmediate(() => {
      bytesThisTurn = 0;
      next = undefined;
      resolve();
    });
  });
}
