import type { Server } from 'node:http';
import type { Socket } from 'node:net';

export interface ConnectionCaps {
  readonly total: number;
  readonly ofOneAddress: number;
  /** A client that takes nothing for so long is gone. */
  readonly patienceMillis: number;
}

/** As for TFTP, but for the browsers and scrapers that open several. */
const defaultCaps: ConnectionCaps = { total: 2048, ofOneAddress: 16, patienceMillis: 30_000 };

/**
 * Keeps a server open to the next client, however many took a connection and read nothing: where there are too many, the one
 * that stood still for longest makes room. Give each connection that has moved on to the returned function.
 */
export function boundConnections(server: Server, caps = defaultCaps): (moving: Socket) => void {
  /** By address, in the order in which they moved last; and all of them. */
  const ofAddress = new Map<string, Set<Socket>>();
  const all = new Set<Socket>();
  const moved = (socket: Socket) => {
    const own = ofAddress.get(socket.remoteAddress ?? '');
    for (const some of [all, own]) if (some?.delete(socket)) some.add(socket);
  };
  // The system counts what has left, so that a slow client keeps its connection.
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
    // Its end is told later, and more may have come by then.
    all.delete(stillest);
    ofAddress.get(stillest.remoteAddress ?? '')?.delete(stillest);
    cutOff(stillest);
  });
  return moved;
}

/** By a reset: else the system goes on offering what was sent, some megabytes each, for minutes, to who takes nothing. */
function cutOff(socket: Socket): void {
  socket.resetAndDestroy();
}
