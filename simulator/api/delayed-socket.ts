import type { Socket } from 'node:net';
import { Duplex } from 'node:stream';

/**
 * Wraps an accepted socket in a link with this round-trip time and unlimited bandwidth. All of the delay is on the way
 * in. Nothing is read during the first round trip, which stands for the TCP handshake.
 */
export function delayedSocket(socket: Socket, roundTrip: number): Duplex {
  const link = new Duplex({
    read: () => undefined,
    write: (chunk: Buffer, _encoding, next) => void socket.write(chunk, () => next()),
    final: (next) => void socket.end(next),
    destroy(_error, next) {
      socket.destroy();
      next(null);
    },
  });
  socket.setNoDelay(true);
  socket.once('close', () => link.destroy());
  setTimeout(() => socket.on('data', (chunk) => setTimeout(() => link.push(chunk), roundTrip)), roundTrip);
  return link;
}
