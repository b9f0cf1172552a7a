import type { Endpoint } from '../../../../core/ports.ts';
import { renderIpv4 } from '../../../../core/values/ipv4.ts';
import { DatagramSlots, maxBatchSize } from './datagram-slots.ts';
import type { NativeBatches } from './native-sockets.ts';

/** Receives the datagrams queued on a socket, many per system call. */
export class BatchReceiver {
  readonly #native: NativeBatches;
  readonly #descriptor: number;
  readonly #slots: DatagramSlots;
  /** Caches the last sender, which usually repeats: a relay, or 0.0.0.0 for clients without an address. */
  #last = { number: 0, endpoint: { address: '0.0.0.0', port: 0 } };

  constructor(native: NativeBatches, descriptor: number) {
    this.#native = native;
    this.#descriptor = descriptor;
    this.#slots = new DatagramSlots(native);
  }

  /** Passes a copy of each datagram to `onMessage` until `isOver`. Returns whether more may be queued. */
  receive(onMessage: (bytes: Uint8Array, from: Endpoint) => void, isOver: () => boolean): boolean {
    const slots = this.#slots;
    const count = this.#native.receiveMany(this.#descriptor, slots.headers, maxBatchSize);
    for (let index = 0; index < count && !isOver(); index += 1) {
      const bytes = Buffer.from(slots.bytesOf(index, slots.receivedBytes(index)));
      onMessage(bytes, this.#endpointOf(slots.addressOf(index), slots.portOf(index)));
    }
    return count === maxBatchSize;
  }

  #endpointOf(number: number, port: number): Endpoint {
    if (this.#last.number !== number || this.#last.endpoint.port !== port) {
      this.#last = { number, endpoint: { address: renderIpv4(number), port } };
    }
    return this.#last.endpoint;
  }
}
