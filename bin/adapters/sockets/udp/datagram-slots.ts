import type { NativeBatches } from './native-sockets.ts';

/** Maximum number of datagrams per system call. */
export const maxBatchSize = 32;
/** Size of one slot. Longer datagrams are not batched; a DHCP message fits in an Ethernet frame. */
export const slotBytes = 2048;

const addressBytes = 16;
const vectorBytes = 16;
const AF_INET = 2;
/** Size of struct mmsghdr on 64-bit Linux: a 56-byte msghdr, the message length and padding. */
const headerBytes = 64;
const lengthAt = 56;

/** Buffers for a batch of datagrams, with the headers that point the kernel to them (recvmmsg(2)). */
export class DatagramSlots {
  readonly headers = Buffer.alloc(maxBatchSize * headerBytes);
  readonly #data = Buffer.alloc(maxBatchSize * slotBytes);
  readonly #addresses = Buffer.alloc(maxBatchSize * addressBytes);
  readonly #vectors = Buffer.alloc(maxBatchSize * vectorBytes);

  constructor(native: NativeBatches) {
    const [data, addresses, vectors] = [this.#data, this.#addresses, this.#vectors].map((one) => native.addressOf(one));
    for (let index = 0; index < maxBatchSize; index += 1) {
      const at = BigInt(index);
      this.#vectors.writeBigUInt64LE((data ?? 0n) + at * BigInt(slotBytes), index * vectorBytes);
      this.#vectors.writeUInt32LE(slotBytes, index * vectorBytes + 8);
      const header = index * headerBytes;
      this.headers.writeBigUInt64LE((addresses ?? 0n) + at * BigInt(addressBytes), header);
      this.headers.writeUInt32LE(addressBytes, header + 8);
      this.headers.writeBigUInt64LE((vectors ?? 0n) + at * BigInt(vectorBytes), header + 16);
      this.headers.writeUInt32LE(1, header + 24);
    }
  }

  /** A view of a slot. The next datagram overwrites it. */
  bytesOf(index: number, length: number): Uint8Array {
    return this.#data.subarray(index * slotBytes, index * slotBytes + length);
  }

  /** Length of the datagram that the kernel received into a slot. */
  receivedBytes(index: number): number {
    return this.headers.readUInt32LE(index * headerBytes + lengthAt);
  }

  /** Length of the datagram that `put` stored in a slot. */
  putBytes(index: number): number {
    return this.#vectors.readUInt32LE(index * vectorBytes + 8);
  }

  addressOf(index: number): number {
    return this.#addresses.readUInt32BE(index * addressBytes + 4);
  }

  portOf(index: number): number {
    return this.#addresses.readUInt16BE(index * addressBytes + 2);
  }

  put(index: number, bytes: Uint8Array, address: number, port: number): void {
    this.#data.set(bytes, index * slotBytes);
    this.#vectors.writeUInt32LE(bytes.length, index * vectorBytes + 8);
    this.#addresses.writeUInt16LE(AF_INET, index * addressBytes);
    this.#addresses.writeUInt16BE(port, index * addressBytes + 2);
    this.#addresses.writeUInt32BE(address, index * addressBytes + 4);
  }
}
