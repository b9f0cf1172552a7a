import { type Millis, seconds } from '../../core/values/millis.ts';
import type { ReadRequest, TftpOptions } from './tftp-packet.ts';

/** The negotiated parameters of one transfer. */
export interface TransferParameters {
  /** Bytes of data in a block. */
  readonly blockSize: number;
  /** Blocks sent before waiting for an ACK. */
  readonly windowSize: number;
  /** The initial retransmission timeout. */
  readonly retransmitAfter: Millis;
  /** The options for the OACK. If empty, the first response is DATA 1. */
  readonly accepted: TftpOptions;
}

/** The combined size of the IP, UDP and TFTP headers. */
const headerBytes = 32;
/** The maximum block size in RFC 2348. */
const maxBlockSize = 65_464;

/** The largest block that fits one frame at this MTU: 1468 bytes on Ethernet. Firmware tends to lose fragments. */
export const maxBlockSizeFor = (mtuBytes: number): number =>
  Math.min(Math.max(mtuBytes - headerBytes, 8), maxBlockSize);

/** Some clients fail with larger windows, and throughput levels off well before this. */
const maxWindowSize = 64;
/** In seconds. RFC 2349 allows 255, but a dead client must not keep its session for half an hour. */
const maxTimeoutSeconds = 60;

/**
 * Negotiates the options for a file of `sizeBytes` (RFC 2347, 2348, 2349, 7440). Values never exceed the requested
 * ones, and only requested options are returned, because EDK2 aborts on any other in the OACK. Out-of-range values are
 * ignored.
 */
export function negotiateOptions(
  request: ReadRequest,
  sizeBytes: number,
  largestBlockBytes = maxBlockSizeFor(1500),
): TransferParameters {
  const accepted = new Map<string, string>();
  const requested = (name: string, from: number, to: number) => numberWithin(request.options.get(name), from, to);
  const blockSize = requested('blksize', 8, maxBlockSize);
  const windowSize = requested('windowsize', 1, 65_535);
  const timeout = requested('timeout', 1, maxTimeoutSeconds);
  for (const name of request.options.keys()) {
    if (name === 'blksize' && blockSize !== undefined) {
      accepted.set(name, String(Math.min(blockSize, largestBlockBytes)));
    }
    if (name === 'windowsize' && windowSize !== undefined) {
      accepted.set(name, String(Math.min(windowSize, maxWindowSize)));
    }
    if (name === 'timeout' && timeout !== undefined) accepted.set(name, String(timeout));
    if (name === 'tsize') accepted.set(name, String(sizeBytes));
  }
  return {
    blockSize: Number(accepted.get('blksize') ?? 512),
    windowSize: Number(accepted.get('windowsize') ?? 1),
    retransmitAfter: seconds(timeout ?? 1),
    accepted,
  };
}

function numberWithin(text: string | undefined, from: number, to: number): number | undefined {
  if (text === undefined || !/^\d{1,5}$/.test(text)) return undefined;
  const value = Number(text);
  return value >= from && value <= to ? value : undefined;
}
