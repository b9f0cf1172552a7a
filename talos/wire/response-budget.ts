/** Far more than a real machine sends; see `ResponseBudget`. */
const limits = { bytes: 2 * 1024 * 1024, ofMessage: 32 * 1024 };

/** Charged for every message, since even an empty one costs time and memory. */
const perMessageCost = 512;

/**
 * Limits the bytes, and thereby the messages, that an unauthenticated peer may send across all calls of one read. A
 * peer that exceeds the limit is cut off.
 */
export class ResponseBudget {
  #left = limits.bytes;

  /** Throws if this message exceeds the limit. Call it before decoding the message. */
  spend(messageBytes: number): void {
    this.#left -= messageBytes + perMessageCost;
    if (messageBytes > limits.ofMessage || this.#left < 0)
      throw new RangeError('the response exceeds the size limit for a machine in maintenance mode');
  }
}
