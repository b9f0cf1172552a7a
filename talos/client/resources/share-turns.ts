/** Bytes processed per event loop turn across all reads. Takes a few milliseconds even for worst-case input. */
const enoughBytes = 16 * 1024;

let taken = 0;
let next: Promise<void> | undefined;

/**
 * Resolves when this many bytes of response data may be processed. Yielding between batches keeps the boot server
 * responsive, whatever machines send.
 */
export async function takeTurn(bytes: number): Promise<void> {
  while (taken > 0 && taken + bytes > enoughBytes) await next;
  taken += bytes;
  next ??= new Promise((resolve) => {
    // oxlint-disable-next-line no-restricted-globals -- lets the others have their turn, and waits for no time
    setImmediate(() => {
      taken = 0;
      next = undefined;
      resolve();
    });
  });
}
