import { createSocket } from 'node:dgram';
import type { Endpoint } from '../../core/ports.ts';

export interface SimSocket {
  readonly port: number;
  send(bytes: Uint8Array, to: Endpoint): void;
  /** Resolves once pending sends have completed. Later sends are dropped. */
  close(): Promise<void>;
}

/**
 * Opens a UDP socket on a loopback address. Errors from a closed peer port are ignored, so the sender just gets no
 * reply.
 */
export async function openUdpSocket(
  at: Endpoint,
  onMessage: (bytes: Uint8Array, from: Endpoint) => void,
): Promise<SimSocket> {
  const socket = createSocket({ type: 'udp4', recvBufferSize: 1 << 20 });
  await new Promise<void>((resolve, reject) => {
    socket.once('error', reject);
    socket.bind(at.port, at.address, () => {
      socket.off('error', reject);
      resolve();
    });
  });
  socket.on('error', () => undefined);
  socket.on('message', (bytes, from) => onMessage(bytes, { address: from.address, port: from.port }));

  let inProgress = 0;
  let isClosing = false;
  const closed = Promise.withResolvers<undefined>();
  const finish = () => {
    if (isClosing && inProgress === 0) socket.close(() => closed.resolve(undefined));
  };
  return {
    port: socket.address().port,
    send(bytes, to) {
      if (isClosing) return;
      inProgress += 1;
      socket.send(bytes, to.port, to.address, () => {
        inProgress -= 1;
        finish();
      });
    },
    async close() {
      if (!isClosing) {
        isClosing = true;
        finish();
      }
      await closed.promise;
    },
  };
}
