import type { Server } from 'node:http';
import type { Socket } from 'node:net';

export interface ConnectionLimits {
  readonly total: number;
  readonly perAddress: number;
  /** Idle timeout: a client that reads nothing for this long is disconnected. */
  readonly timeoutMillis: number;
}

/** The TFTP limits, with more per address because browsers and scrapers open several connections. */
const defaultLimits: ConnectionLimits = { total: 2048, perAddress: 16, timeoutMillis: 30_000 };

/**
 * Limits a server's connections so that idle clients cannot lock others out: above a limit, the longest-idle connection
 * is reset. Call the returned function whenever a connection makes progress.
 */
export function limitConnections(server: Server, caps = defaultLimits): (moving: Socket) => void {
  /** Connections per address and in total, least recently active first. */
  const byAddress = new Map<string, Set<Socket>>();
  const all = new Set<Socket>();
  const markActive = (socket: Socket) => {
    const own = byAddress.get(socket.remoteAddress ?? '');
    for (const some of [all, own]) if (some?.delete(socket)) some.add(socket);
  };
  // The timeout counts bytes that the kernel has sent as activity, so a slow client keeps its connection.
  server.setTimeout(caps.timeoutMillis, resetConnection);
  server.on('connection', (socket: Socket) => {
    const address = socket.remoteAddress ?? '';
    const own = byAddress.get(address) ?? new Set();
    byAddress.set(address, own.add(socket));
    all.add(socket);
    socket.once('close', () => {
      all.delete(socket);
      own.delete(socket);
      if (own.size === 0 && byAddress.get(address) === own) byAddress.delete(address);
    });
    const [longestIdle] = own.size > caps.perAddress ? own : all.size > caps.total ? all : [];
    if (longestIdle === undefined) return;
    // Remove it now: its close event comes later, and more connections may arrive before then.
    all.delete(longestIdle);
    byAddress.get(longestIdle.remoteAddress ?? '')?.delete(longestIdle);
    resetConnection(longestIdle);
  });
  return markActive;
}

/** Sends a TCP reset. After a normal close the kernel would retransmit megabytes of buffered data for minutes. */
function resetConnection(socket: Socket): void {
  socket.resetAndDestroy();
}
