import type { Clock, ReadableFile } from '../../core/ports.ts';
import { type Millis, millis, seconds } from '../../core/values/millis.ts';
import { BlockReader } from './block-reader.ts';
import type { DeadlineTimer } from './deadline-timer.ts';
import { encodeTftp } from './encode-tftp.ts';
import { negotiateOptions, type TransferParameters } from './negotiate-options.ts';
import { RoundTripTimer } from './round-trip-timer.ts';
import { opcode, type ReadRequest, type TftpPacket, tftpError } from './tftp-packet.ts';
import { afterAck, endOfWindow, isComplete, openWindow, rewindWindow, type TransferWindow } from './transfer-window.ts';

/** The result of a transfer. `probe`: the client only wanted the size, and sent an ERROR after the OACK. */
export interface TransferResult {
  readonly outcome: 'complete' | 'probe' | 'aborted' | 'timed-out' | 'failed';
  readonly sentBytes: number;
  readonly reason?: string;
  readonly duration: Millis;
  /** The number of retransmitted blocks. */
  readonly resentBlocks: number;
  readonly terms: TransferParameters;
}

/** A transfer times out after this long without a packet from the client. */
const idleTimeout = seconds(30);
/**
 * Maximum number of blocks sent before the client's first ACK. A request without options is answered with a block
 * twenty times its size, so spoofed requests could be used for amplification. A client that lost them repeats its
 * request.
 */
const maxBlocksBeforeAck = 2;
const headerBytes = 4;
/** Maximum number of blocks per send call. Together they must fit the largest UDP datagram. */
const maxSegments = 64;
const maxSegmentBytes = 65_507;

/** Creates the send buffer. All transfers of a server can share it, because sending copies the data. */
export const createSendBuffer = (): Uint8Array => new Uint8Array(maxSegmentBytes);

export interface TransferDeps {
  readonly request: ReadRequest;
  readonly file: ReadableFile;
  readonly clock: Clock;
  readonly watch: DeadlineTimer;
  readonly outbox: Uint8Array;
  readonly largestBlockBytes?: number | undefined;
  readonly send: (bytes: Uint8Array) => void;
  /** Called when the client starts downloading, as opposed to probing the size. */
  readonly onStarted?: () => void;
  /** See `UdpSocket.sendSegments`. */
  readonly sendSegments: (bytes: Uint8Array, segmentBytes: number) => void;
}

/** Sends one file to one client (RFC 1350, 2347, 2348, 2349, 7440). It owns neither the socket nor the file. */
export class TftpTransfer {
  readonly #parts: TransferDeps;
  readonly #terms: TransferParameters;
  readonly #reader: BlockReader;
  readonly #timer: RoundTripTimer;
  readonly #result = Promise.withResolvers<TransferResult>();
  readonly #startedAt: Millis;
  #window: TransferWindow;
  #isNegotiating: boolean;
  #isReading = false;
  #isOver = false;
  /** When the blocks after the last ACK were sent. */
  #sentAt: Millis;
  #lastAckAt: Millis;
  #highest = 0;
  #resentBlocks = 0;
  #hasAck = false;
  deadline: Millis;

  constructor(parts: TransferDeps) {
    const { request, file, clock } = parts;
    this.#parts = parts;
    this.#terms = negotiateOptions(request, file.sizeBytes, parts.largestBlockBytes);
    this.#reader = new BlockReader(file, this.#terms.blockSize);
    this.#timer = new RoundTripTimer(this.#terms.retransmitAfter, this.#terms.accepted.has('timeout'));
    this.#window = openWindow(file.sizeBytes, this.#terms.blockSize, this.#terms.windowSize);
    this.#isNegotiating = this.#terms.accepted.size > 0;
    this.#startedAt = clock.monotonic();
    this.#sentAt = this.#startedAt;
    this.#lastAckAt = this.#startedAt;
    this.deadline = this.#startedAt;
  }

  /** Sends until the transfer completes, the client aborts or times out, or `stop` aborts. */
  async run(stop: AbortSignal): Promise<TransferResult> {
    const onStop = () => this.#finish('aborted', 'the server is closing');
    if (stop.aborted) onStop();
    stop.addEventListener('abort', onStop, { once: true });
    this.#parts.watch.add(this);
    if (!this.#isNegotiating) this.#parts.onStarted?.();
    this.#advance(this.#startedAt);
    try {
      return await this.#result.promise;
    } finally {
      this.#parts.watch.remove(this);
      stop.removeEventListener('abort', onStop);
    }
  }

  /** Handles a packet from this transfer's client. */
  onPacket(packet: TftpPacket): void {
    if (this.#isOver) return;
    if (packet.kind === 'ack') {
      this.#onAck(packet.block);
    } else if (packet.kind === 'error') {
      if (this.#isNegotiating) this.#finish('probe');
      else this.#finish('aborted', `client sent error ${packet.code} ${packet.message}`.trimEnd());
    }
  }

  onDeadline(): void {
    const now = this.#parts.clock.monotonic();
    const requestedInterval = this.#terms.retransmitAfter;
    if (now - this.#lastAckAt >= Math.max(idleTimeout, 3 * requestedInterval)) {
      this.#finish('timed-out', 'the client timed out');
      return;
    }
    if (!this.#hasAck && !this.#isNegotiating && this.#resentBlocks >= maxBlocksBeforeAck - 1) {
      this.deadline = millis(this.#lastAckAt + Math.max(idleTimeout, 3 * requestedInterval));
      return;
    }
    this.#timer.onTimeout();
    this.#sendAgain(now);
  }

  /** Resends the first response immediately, because a repeated request shows that it was lost. */
  onRepeatedRequest(): void {
    const isFirst = this.#isNegotiating || (this.#terms.accepted.size === 0 && this.#window.acked === 0);
    if (isFirst && !this.#isOver) this.#sendAgain(this.#parts.clock.monotonic());
  }

  #sendAgain(now: Millis): void {
    this.#window = rewindWindow(this.#window);
    this.#sentAt = now;
    this.#advance(now);
  }

  #onAck(block: number): void {
    const now = this.#parts.clock.monotonic();
    const before = this.#window;
    const isFirst = this.#isNegotiating && block === 0;
    const window = this.#isNegotiating ? undefined : afterAck(before, block);
    if (!isFirst && window === undefined) return;
    this.#lastAckAt = now;
    this.#hasAck = true;
    if (isFirst) {
      this.#isNegotiating = false;
      this.#parts.onStarted?.();
    }
    this.#window = window ?? before;
    if (!isFirst && this.#window.acked === before.acked && this.#window.sent === before.sent) return;
    if (this.#window.acked > before.resent.to) this.#timer.onAnswer(now - this.#sentAt);
    if (isComplete(this.#window)) {
      this.#finish('complete');
      return;
    }
    if (this.#window.sent === this.#window.acked) this.#sentAt = now;
    this.#advance(now);
  }

  /** Sends what the window allows and sets the retransmission deadline. */
  #advance(now: Millis): void {
    this.deadline = millis(now + this.#timer.wait);
    if (this.#isNegotiating) {
      this.#parts.send(encodeTftp({ kind: 'optionAck', options: this.#terms.accepted }));
      return;
    }
    const end = endOfWindow(this.#window);
    while (!this.#isReading && !this.#isOver && this.#window.sent < end) {
      const sent = this.#sendSome(end);
      if (sent === this.#window.sent) {
        this.#load(sent + 1);
        return;
      }
      this.#window = { ...this.#window, sent };
    }
  }

  /** Sends the next buffered blocks, as many as fit one call. Returns the number of the last one. */
  #sendSome(end: number): number {
    const { outbox } = this.#parts;
    const segmentBytes = headerBytes + this.#terms.blockSize;
    const most = Math.min(maxSegments, Math.floor(maxSegmentBytes / segmentBytes));
    const first = this.#window.sent + 1;
    const last = Math.min(end, first + most - 1);
    let filled = 0;
    let block = first;
    for (; block <= last; block += 1) {
      const data = this.#reader.take(block);
      if (data === undefined) break;
      outbox[filled] = 0;
      outbox[filled + 1] = opcode.data;
      outbox[filled + 2] = block >> 8;
      outbox[filled + 3] = block;
      outbox.set(data, filled + headerBytes);
      filled += headerBytes + data.length;
      if (block <= this.#highest) this.#resentBlocks += 1;
      else this.#highest = block;
    }
    if (filled > 0) this.#parts.sendSegments(outbox.subarray(0, filled), segmentBytes);
    return block - 1;
  }

  #load(block: number): void {
    this.#isReading = true;
    void this.#reader.load(block).then(
      () => {
        this.#isReading = false;
        if (!this.#isOver) this.#advance(this.#parts.clock.monotonic());
      },
      (thrown: unknown) => {
        const reason = thrown instanceof Error ? thrown.message : String(thrown);
        this.#parts.send(encodeTftp({ kind: 'error', code: tftpError.undefined, message: 'cannot read the file' }));
        this.#finish('failed', reason);
      },
    );
  }

  #finish(outcome: TransferResult['outcome'], reason?: string): void {
    if (this.#isOver) return;
    this.#isOver = true;
    const { clock, file } = this.#parts;
    this.#result.resolve({
      outcome,
      ...(reason === undefined ? {} : { reason }),
      sentBytes: Math.min(this.#window.acked * this.#terms.blockSize, file.sizeBytes),
      duration: millis(clock.monotonic() - this.#startedAt),
      resentBlocks: this.#resentBlocks,
      terms: this.#terms,
    });
  }
}
