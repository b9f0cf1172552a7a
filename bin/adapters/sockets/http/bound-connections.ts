import type { Server } from 'node:http';
import type { Socket } from 'node:net';

export interface ConnectionCaps {
  readonly total: number;
  readonly ofOneAddress: number;
  /** Idle timeout: a client that reads nothing for this long is disconnected. */
  readonly patienceMillis: number;
}

/** The TFTP limits, with more per address because browsers and scrapers open several connections. */
const defaultCaps: ConnectionCaps = { total: 2048, ofOneAddress: 16, patienceMillis: 30_000 };

/**
 * Limits a server's connections so that idle clients cannot lock others out: above a limit, the longest-idle connection
 * is reset. Call the returned function whenever a connection makes progress.
 */
export function boundConnections(server: Server, caps = defaultCaps): (moving: Socket) => void {
  /** Connections per address and in total, least recently active first. */
  const ofAddress = new Map<string, Set<Socket>>();
  const all = new Set<Socket>();
  const moved = (socket: Socket) => {
    const own = ofAddress.get(socket.remoteAddress ?? '');
    for (const some of [all, own]) if (some?.delete(socket)) some.add(socket);
  };
  // The timeout counts bytes that the kernel has sent as activity, so a slow client keeps its connection.
  server.setTimeout(caps.patienceMillis, cutOff);
  server.on('connection', (socket: Socket) => {
    const address = socket.remoteAddress ?? '';
    const own = ofAddress.get(address) ?? new Set();
    ofAddress.set(address, own.add(socket));
    all.add(socket);
    socket.once('close', () => {
      all.delete(socket);
      own.delete(socket);
      if (own.size === 0 && ofAddress.get(address) === own) ofAddress.delete(address);
    });
    const [stillest] = own.size > caps.ofOneAddress ? own : all.size > caps.total ? all : [];
    if (stillest === undefined) return;
    // Remove it now: its close event comes later, and more connections may arrive before then.
    all.delete(stillest);
    ofAddress.get(stillest.remoteAddress ?? '')?.delete(stillest);
    cutOff(stillest);
  });
  return moved;
}

/** Sends a TCP reset. After a normal close the kernel would retransmit megabytes of buffered data for minutes. */
function cutOff(socket: Socket): void {
  socket.resetAndDestroy();
}
