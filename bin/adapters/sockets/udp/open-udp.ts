import { createSocket, type Socket } from 'node:dgram';
import { once } from 'node:events';
import type { Endpoint, UdpOptions, UdpSocket } from '../../../../core/ports.ts';
import { needsLinux } from '../../platform-faults.ts';
import { openPortFault } from '../open-port-fault.ts';
import { takeInherited } from '../socket-activation.ts';
import { BatchReceiver } from './batch-receiver.ts';
import { BatchSender } from './batch-sender.ts';
import { type NativeSockets, nativeSockets, socketAddress } from './native-sockets.ts';

/** Large enough for a whole rack powering on at once. The kernel may grant less. */
const receiveBufferBytes = 4 * 1024 * 1024;

/** Batches of 32 datagrams to read before yielding to other work. */
const maxBatchesPerTurn = 8;

/** Skips DNS: destinations are always IP addresses. */
const lookup = (
  name: string,
  _options: object,
  found: (error: Error | null, address: string, family: number) => void,
): void => found(null, name, 4);

/** Opens a UDP socket. A datagram that cannot be sent is silently dropped, as UDP allows. */
export async function openUdp(options: UdpOptions): Promise<UdpSocket> {
  const { address, port, shared = false } = options;
  // Only DHCP and TFTP use fixed ports. Elsewhere they could not be confined to one interface.
  if (port !== 0 && process.platform !== 'linux') throw needsLinux({ platform: process.platform });
  const socket = createSocket({ type: 'udp4', reuseAddr: shared, lookup });
  const native = await nativeSockets();
  const inherited = await takeInherited('UDP', options.interface, port);
  const device = options.onlyInterface === true ? options.interface : undefined;
  let descriptor: number | undefined;
  try {
    descriptor = inherited ?? native?.open({ address, port, shared, device });
    const listening = once(socket, 'listening');
    if (descriptor === undefined) socket.bind({ address, port, exclusive: true });
    else socket.bind({ fd: descriptor, exclusive: true });
    await listening;
  } catch (cause) {
    socket.close();
    throw await openPortFault(cause, { protocol: 'UDP', address, port });
  }
  socket.on('error', () => undefined);
  socket.setRecvBufferSize(receiveBufferBytes);
  if (options.broadcast) socket.setBroadcast(true);
  const batches = options.inBursts === true && descriptor !== undefined ? native?.batches : undefined;
  const receiver = batches && descriptor !== undefined ? new BatchReceiver(batches, descriptor) : undefined;
  socket.on('message', (bytes, from) => {
    options.onMessage(bytes, { address: from.address, port: from.port });
    // Read any further queued datagrams in batches; Node would read them one by one.
    for (let batch = 0; batch < maxBatchesPerTurn && closing === undefined; batch += 1) {
      if (
        receiver?.receive(
          (more, sender) => options.onMessage(more, sender),
          () => closing !== undefined,
        ) !== true
      )
        return;
    }
  });
  let closing: Promise<void> | undefined;
  /** Datagrams passed to Node but not yet sent. */
  let queued = 0;
  const segmenter = native === undefined || descriptor === undefined ? undefined : new Segmenter(native, descriptor);
  // A forged datagram can have source port 0, which cannot be sent to.
  const sendSingly = (bytes: Uint8Array, to: Endpoint) => {
    if (closing !== undefined || to.port === 0) return;
    queued += 1;
    socket.send(bytes, to.port, to.address, () => {
      queued -= 1;
    });
  };
  const sender = batches && descriptor !== undefined ? new BatchSender(batches, descriptor, sendSingly) : undefined;
  const send = (bytes: Uint8Array, to: Endpoint) => {
    if (closing !== undefined || to.port === 0) return;
    segmenter?.preventSegmentation(bytes.length);
    if (sender?.add(bytes, to) !== true) sendSingly(bytes, to);
  };
  return {
    local: { address, port: socket.address().port },
    isOfInterface: inherited !== undefined || (device !== undefined && descriptor !== undefined),
    send,
    sendSegments: (bytes, segmentBytes, to) => {
      if (closing !== undefined || to.port === 0) return;
      // Bypass Node only if nothing is queued there, so that queued datagrams keep their order and segment size.
      if (queued === 0 && segmenter?.send(bytes, segmentBytes, to) === true) return;
      for (let at = 0; at < bytes.length; at += segmentBytes) {
        send(Buffer.from(bytes.subarray(at, at + segmentBytes)), to);
      }
    },
    close: () => {
      if (closing === undefined) sender?.flush();
      closing ??= closed(socket);
      return closing;
    },
  };
}

function closed(socket: Socket): Promise<void> {
  return new Promise((resolve) => {
    socket.close(() => resolve());
  });
}

/**
 * Has the kernel split one buffer into datagrams (UDP GSO). The segment size is a socket option and affects every send.
 */
class Segmenter {
  readonly #native: NativeSockets;
  readonly #descriptor: number;
  #known: { readonly to: Endpoint; readonly address: Uint8Array } | undefined;
  #segmentBytes = 0;
  #isSupported = true;

  constructor(native: NativeSockets, descriptor: number) {
    this.#native = native;
    this.#descriptor = descriptor;
  }

  /** Returns false, with nothing sent, if segmentation is not possible. */
  send(bytes: Uint8Array, segmentBytes: number, to: Endpoint): boolean {
    if (bytes.length > segmentBytes) this.#setSegmentSize(segmentBytes);
    else this.preventSegmentation(bytes.length);
    if (!this.#isSupported) return false;
    if (this.#known?.to !== to) this.#known = { to, address: socketAddress(to) };
    return this.#native.send(this.#descriptor, bytes, this.#known.address);
  }

  /** Ensures that the next send of this size goes out as a single datagram. */
  preventSegmentation(sizeBytes: number): void {
    if (this.#segmentBytes > 0 && sizeBytes > this.#segmentBytes) this.#setSegmentSize(0);
  }

  #setSegmentSize(segmentBytes: number): void {
    if (!this.#isSupported || this.#segmentBytes === segmentBytes) return;
    this.#isSupported = this.#native.segment(this.#descriptor, segmentBytes);
    this.#segmentBytes = segmentBytes;
  }
}
