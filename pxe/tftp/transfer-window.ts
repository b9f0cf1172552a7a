/**
 * The progress of a transfer. Blocks are numbered from 1 without wrapping; 0 is the OACK, if there is one. All blocks
 * up to `acked` have arrived, and `sent` is the last one sent.
 */
export interface TransferWindow {
  readonly blocks: number;
  readonly size: number;
  readonly acked: number;
  readonly sent: number;
  /** The latest retransmission: the blocks after `from` and up to `to` were resent `times` times. */
  readonly resent: { readonly from: number; readonly to: number; readonly times: number };
  /** ACKs still expected for duplicate blocks, to be ignored. EDK2 repeats its ACK for each duplicate. */
  readonly echoes: number;
  /** ACKs for `acked` still expected about a known gap. EDK2 sends one for each block after the gap. */
  readonly reports: number;
}

/**
 * Creates the window for a file. The last block is short, or empty if the size is a multiple of the block size (RFC
 * 1350 section 6).
 */
export function openWindow(sizeBytes: number, blockSize: number, windowSize: number): TransferWindow {
  const blocks = Math.floor(sizeBytes / blockSize) + 1;
  return { blocks, size: windowSize, acked: 0, sent: 0, resent: neverResent, echoes: 0, reports: 0 };
}

const neverResent = { from: -1, to: -1, times: 0 };

/** Maximum number of fast retransmissions for one gap. */
const maxFastRetransmits = 2;

/** The last block that may be sent before the next ACK. */
export const endOfWindow = (window: TransferWindow): number => Math.min(window.acked + window.size, window.blocks);

export const isComplete = (window: TransferWindow): boolean => window.acked === window.blocks;

/**
 * Applies an ACK with this 16-bit number, which wraps to 0 after 65535. Returns `undefined` if nothing changes. A
 * partial or duplicate ACK signals a gap, and sending resumes from there (RFC 7440 section 4). Nothing is resent in
 * lock-step mode (RFC 1123 section 4.2.3.1) or if a retransmission may have caused the ACK; the window then only
 * advances. Otherwise one late ACK would cause every later block to be sent twice (Sorcerer's Apprentice Syndrome).
 */
export function afterAck(window: TransferWindow, block: number): TransferWindow | undefined {
  const { blocks, size, sent, resent } = window;
  const ahead = (block - window.acked) & 0xffff;
  if (ahead > sent - window.acked) return undefined;
  const acked = window.acked + ahead;
  const echoes = acked > resent.to ? 0 : window.echoes + resent.times * ahead;
  const reports = ahead > 0 ? 0 : window.reports;
  if (acked === sent && ahead === 0) return undefined;
  const after = { blocks, size, acked, sent, resent, echoes, reports };
  if (acked === sent) return after;
  if (reports > 0) return { ...after, reports: reports - 1 };
  if (echoes > 0) return { ...after, echoes: echoes - 1 };
  // Leave further retransmissions to the timer: a network that duplicates packets causes uncounted duplicate ACKs.
  if (ahead === 0 && acked === resent.from && resent.times >= maxFastRetransmits) return after;
  return size === 1 ? undefined : { ...rewindWindow(after), reports: Math.max(0, sent - acked - 2) };
}

/** Rewinds the window to resend all unacknowledged blocks, after a gap or a timeout. */
export const rewindWindow = (window: TransferWindow): TransferWindow => ({
  ...window,
  sent: window.acked,
  resent: {
    from: window.acked,
    // If this repeats while the blocks are still being read, the previous range still counts.
    to: window.acked === window.resent.from ? Math.max(window.sent, window.resent.to) : window.sent,
    times: window.acked === window.resent.from ? window.resent.times + 1 : 1,
  },
  reports: 0,
});
