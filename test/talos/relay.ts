import { connect, createServer, type NetConnectOpts, type Server } from 'node:net';
import { pipeline } from 'node:stream';

/** A server that passes each connection on to `target`. */
export function createRelay(target: NetConnectOpts): Server {
  return createServer((client) => pipeline(client, connect(target), client, () => client.destroy()));
}
