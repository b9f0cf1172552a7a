import { createSocket } from 'node:dgram';
import type { ProbeUdp } from '../../../../core/ports.ts';
import { millis } from '../../../../core/values/millis.ts';

/** Hosts send ICMP port unreachable at most about once per second. */
const probeInterval = millis(1200);
const attempts = 3;

/**
 * Probes a UDP port from a connected socket, the only kind that receives ICMP errors. Datagrams that fit the interface
 * MTU are sent unfragmented (DF).
 */
export const knockUdp: ProbeUdp = ({ address, port }, sizeBytes, signal) =>
  new Promise((resolve) => {
    const socket = createSocket('udp4');
    let sent = 0;
    let timer: NodeJS.Timeout | undefined;
    const end = (answer: 'refused' | 'silent') => {
      clearTimeout(timer);
      signal.removeEventListener('abort', onAbort);
      socket.removeAllListeners('error').on('error', () => undefined);
      socket.close();
      resolve(answer);
    };
    const onAbort = () => end('silent');
    const sendProbe = () => {
      if (sent === attempts) {
        end('silent');
        return;
      }
      sent += 1;
      socket.send(new Uint8Array(sizeBytes), () => undefined);
      timer = setTimeout(sendProbe, probeInterval);
    };
    socket.on('error', (error: NodeJS.ErrnoException) => end(error.code === 'ECONNREFUSED' ? 'refused' : 'silent'));
    signal.addEventListener('abort', onAbort, { once: true });
    if (signal.aborted) onAbort();
    // If there is no route, the error goes to the callback and no event is emitted.
    else socket.connect(port, address, (error?: Error) => (error === undefined ? sendProbe() : end('silent')));
  });
