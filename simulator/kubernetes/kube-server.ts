import { once } from 'node:events';
import type { IncomingMessage, ServerResponse } from 'node:http';
import { createServer } from 'node:https';
import type { AddressInfo } from 'node:net';
import { TLSSocket } from 'node:tls';
import { handleKubeRequest, type KubeResponse } from './handle-kube-request.ts';
import { KubeError, statusOf } from './objects/kube-status.ts';
import type { KubeStore } from './objects/kube-store.ts';
import { streamWatch } from './watching/kube-watch-stream.ts';

export interface KubeServerOptions {
  readonly address: string;
  /** 0 selects a free port. */
  readonly port: number;
  readonly certPem: string;
  readonly keyPem: string;
  readonly clientCaPem: string;
  /** The server version, such as `v1.34.1`. */
  readonly version?: string;
}

/**
 * Serves a Kubernetes API over HTTPS. A client without a certificate from the client CA gets 401, because Talos
 * disables anonymous access. RBAC is not simulated, so a client outside `system:masters` gets 403.
 */
export async function serveKube(
  store: KubeStore,
  { address, port, certPem, keyPem, clientCaPem, version = 'v1.34.1' }: KubeServerOptions,
): Promise<{ readonly port: number; close(): Promise<void> }> {
  const watches = new Set<{ end(): void }>();
  const tls = { cert: certPem, key: keyPem, ca: clientCaPem, requestCert: true, rejectUnauthorized: false };
  const server = createServer(tls, (request, response) => {
    void answer(request)
      .catch((thrown: unknown): KubeResponse => {
        const error = thrown instanceof KubeError ? thrown : new KubeError(500, 'InternalError', String(thrown));
        return { kind: 'object', code: error.code, object: statusOf(error) };
      })
      .then((result) => write(result, response));
  });

  async function answer(request: IncomingMessage): Promise<KubeResponse> {
    authenticate(request);
    const body = await textOf(request);
    return handleKubeRequest(store, {
      method: request.method ?? 'GET',
      url: new URL(request.url ?? '/', 'https://kube'),
      body,
      contentType: request.headers['content-type'] ?? '',
      userAgent: request.headers['user-agent'] ?? '',
      version,
    });
  }

  function write(result: KubeResponse, response: ServerResponse): void {
    if (result.kind === 'watch') {
      const watch = streamWatch(store, result.of, result.options, response);
      watches.add(watch);
      response.on('close', () => watches.delete(watch));
      return;
    }
    const [type, body] =
      result.kind === 'text' ? ['text/plain', result.text] : ['application/json', JSON.stringify(result.object)];
    response.writeHead(result.kind === 'text' ? 200 : result.code, { 'content-type': type }).end(body);
  }

  server.listen(port, address);
  await once(server, 'listening');
  return {
    port: (server.address() as AddressInfo).port,
    async close() {
      for (const watch of watches) watch.end();
      const closed = once(server, 'close');
      server.close();
      server.closeAllConnections();
      await closed;
    },
  };
}

function authenticate({ socket }: IncomingMessage): void {
  if (!(socket instanceof TLSSocket) || !socket.authorized) throw new KubeError(401, 'Unauthorized', 'Unauthorized');
  const { O: organisation, CN: user } = socket.getPeerCertificate().subject;
  if ([organisation].flat().includes('system:masters')) return;
  throw new KubeError(403, 'Forbidden', `User "${String(user)}" cannot do this: there is no RBAC here`);
}

async function textOf(request: IncomingMessage): Promise<string> {
  const chunks: Buffer[] = [];
  for await (const chunk of request) chunks.push(chunk as Buffer);
  return Buffer.concat(chunks).toString('utf8');
}
