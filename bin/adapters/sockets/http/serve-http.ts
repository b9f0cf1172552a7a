import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo, Socket } from 'node:net';
import type { Endpoint, HttpRequest, HttpResponse, Listener } from '../../../../core/ports.ts';
import { openPortFault } from '../open-port-fault.ts';
import { takeInherited } from '../socket-activation.ts';
import { limitConnections } from './limit-connections.ts';
import { createStreamThrottle } from './throttle-streams.ts';

/**
 * Firmware draws its screen between HEAD and GET and treats a closed connection as a failure (edk2#9920). Node's
 * default of 5 s is too short.
 */
const keepAliveMillis = 75_000;

/**
 * The listen backlog. Beyond it the kernel silently drops connection attempts and clients back off exponentially: with
 * Node's default of 511, one boot in a thousand took half a minute.
 */
const listenBacklog = 4096;

type RequestHandler = (request: HttpRequest) => Promise<HttpResponse>;

/** Starts an HTTP/1.1 server. Bodies are sent with backpressure, and idle clients cannot lock others out. */
export async function serveHttp(
  at: Endpoint & { readonly interface?: string },
  answer: RequestHandler,
): Promise<Listener> {
  const server = createServer({ keepAliveTimeout: keepAliveMillis }, (request, response) => {
    void respond(request, response, answer, { moved, patiently });
  });
  const patiently = createStreamThrottle();
  const moved = limitConnections(server);
  const inherited = await takeInherited('TCP', at.interface, at.port);
  try {
    const listening = once(server, 'listening');
    if (inherited === undefined)
      server.listen({ host: at.address, port: at.port, exclusive: true, backlog: listenBacklog });
    else server.listen({ fd: inherited, exclusive: true, backlog: listenBacklog });
    await listening;
  } catch (cause) {
    throw await openPortFault(cause, { protocol: 'TCP', address: at.address, port: at.port });
  }
  const { port } = server.address() as AddressInfo;
  return {
    local: { address: at.address, port },
    close: () =>
      new Promise((resolve) => {
        server.close(() => resolve());
        server.closeAllConnections();
      }),
  };
}

async function respond(
  request: IncomingMessage,
  response: ServerResponse,
  answer: RequestHandler,
  {
    moved,
    patiently,
  }: { readonly moved: (socket: Socket) => void; readonly patiently: ReturnType<typeof createStreamThrottle> },
): Promise<void> {
  moved(request.socket);
  let answered: HttpResponse;
  try {
    answered = await answer({
      method: request.method ?? 'GET',
      path: request.url ?? '/',
      remoteAddress: request.socket.remoteAddress ?? '',
      headers: request.headers,
    });
  } catch {
    response.writeHead(500, { 'Content-Length': 0 }).end();
    return;
  }
  const { status, headers, body, isPatient = false } = answered;
  let sentBytes = 0;
  // Close the connection if the body is shorter than Content-Length; the client would otherwise wait for the rest.
  response.strictContentLength = true;
  try {
    response.writeHead(status, headers);
    if (body !== undefined && request.method !== 'HEAD') {
      const chunks = body instanceof Uint8Array ? [body] : isPatient ? patiently(body) : body;
      for await (const chunk of chunks) {
        await write(response, chunk);
        sentBytes += chunk.length;
        moved(request.socket);
      }
    }
    response.end();
  } catch {
    response.destroy();
  }
  answered.onFinished?.(sentBytes);
}

/** Resolves once the kernel has accepted the chunk. Rejects if the client disconnects. */
function write(response: ServerResponse, chunk: Uint8Array): Promise<void> {
  return new Promise((resolve, reject) => {
    if (response.destroyed) {
      reject(new Error('the client disconnected'));
      return;
    }
    const leave = () => reject(new Error('the client disconnected'));
    response.once('close', leave);
    response.write(chunk, (error) => {
      response.off('close', leave);
      if (error) reject(error);
      else resolve();
    });
  });
}
