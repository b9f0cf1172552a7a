import type { Endpoint } from '../../../../core/ports.ts';
import { parseIpv4 } from '../../../../core/values/ipv4.ts';
import { DatagramSlots, maxBatchSize, slotBytes } from './datagram-slots.ts';
import type { NativeBatches } from './native-sockets.ts';

/** Queues datagrams until the end of the current tick and sends them in one system call. */
export class BatchSender {
  readonly #native: NativeBatches;
  readonly #descriptor: number;
  readonly #slots: DatagramSlots;
  readonly #sendSingly: (bytes: Uint8Array, to: Endpoint) => void;
  readonly #queue: Endpoint[] = [];

  /** `sendSingly` is the fallback for datagrams that the kernel did not accept. */
  constructor(native: NativeBatches, descriptor: number, sendSingly: (bytes: Uint8Array, to: Endpoint) => void) {
    this.#native = native;
    this.#descriptor = descriptor;
    this.#slots = new DatagramSlots(native);
    this.#sendSingly = sendSingly;
  }

  /** Queues a datagram. Returns false if it cannot be batched. */
  add(bytes: Uint8Array, to: Endpoint): boolean {
    const address = parseIpv4(to.address);
    if (bytes.length > slotBytes || address === undefined) return false;
    if (this.#queue.length === maxBatchSize) this.flush();
    const index = this.#queue.length;
    this.#slots.put(index, bytes, address, to.port);
    this.#queue.push(to);
    if (index === 0) process.nextTick(() => this.flush());
    return true;
  }

  flush(): void {
    const waiting = this.#queue.splice(0);
    if (waiting.length === 0) return;
    const sent = this.#native.sendMany(this.#descriptor, this.#slots.headers, waiting.length);
    for (let index = Math.max(0, sent); index < waiting.length; index += 1) {
      const to = waiting[index];
      const bytes = Buffer.from(this.#slots.bytesOf(index, this.#slots.putBytes(index)));
      if (to !== undefined) this.#sendSingly(bytes, to);
    }
  }
}
