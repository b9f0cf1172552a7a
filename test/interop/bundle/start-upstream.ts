import { once } from 'node:events';
import { createServer, type RequestListener } from 'node:http';
import type { AddressInfo } from 'node:net';
import { login, startRegistry } from '../../peers/platform/start-registry.ts';

export interface Upstream {
  /** HOST:PORT of Distribution itself, which wants a token. */
  readonly registry: string;
  /** The URL of the same content behind a front that behaves like a public registry. */
  readonly front: string;
  /** What the front and its storage did, such as `redirect`, `cut` and `resumed`. */
  readonly happened: Set<string>;
}

/**
 * Starts Distribution with token authentication. Its front limits the rate of some requests and redirects blobs to a
 * storage host, which answers some first requests with status 503, and closes the connection halfway through a large blob.
 */
export async function startUpstream(opened: AsyncDisposableStack): Promise<Upstream> {
  const listen = async (handler: RequestListener) => {
    const server = createServer(handler).listen(0, '127.0.0.1');
    await once(server, 'listening');
    opened.defer(() => server.close().closeAllConnections());
    return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  };
  const [happened, seen] = [new Set<string>(), new Set<string>()];
  const tokens = await listen(({ headers }, response) => {
    const isKnown = headers.authorization === `Basic ${btoa(`${login.user}:${login.password}`)}`;
    response.writeHead(isKnown ? 200 : 401).end(isKnown ? '{"token":"granted"}' : '{}');
  });
  const registry = await startRegistry(opened, { from: `${tokens}/token` });
  const relay = async (path: string, headers: Record<string, string | undefined>) => {
    const given = Object.entries(headers).flatMap(([name, value]): [string, string][] =>
      value === undefined ? [] : [[name, value]],
    );
    const answer = await fetch(`http://${registry}${path}`, { headers: given });
    return { status: answer.status, headers: Object.fromEntries(answer.headers), bytes: await answer.bytes() };
  };
  const storage = await listen(({ url = '', headers: { range, authorization } }, response) => {
    const isFirst = !seen.has(url);
    seen.add(url);
    if (authorization !== undefined) happened.add('leaked token');
    if (range !== undefined) happened.add('resumed');
    if (isFirst && seen.size % 16 === 1) return void response.writeHead(503).end();
    void relay(url, { range, authorization: 'Bearer storage' }).then(({ status, headers, bytes }) => {
      response.writeHead(status, headers);
      // Of a small blob, the client may not have stored a byte when the connection closes.
      if (bytes.length < 2 ** 20 || happened.has('cut')) return response.end(bytes);
      happened.add('cut');
      return response.write(bytes.subarray(0, bytes.length / 2), () => response.socket?.destroySoon());
    });
  });
  const front = await listen(({ url = '', headers: { accept, authorization } }, response) => {
    if (authorization !== undefined && !happened.has('rate limit')) {
      happened.add('rate limit');
      return void response.writeHead(429, { 'retry-after': '1' }).end();
    }
    if (authorization !== undefined && url.includes('/blobs/')) {
      happened.add('redirect');
      return void response.writeHead(307, { location: `${storage}${url}` }).end();
    }
    void relay(url, { accept, authorization }).then(({ status, headers, bytes }) =>
      response.writeHead(status, headers).end(bytes),
    );
  });
  return { registry, front, happened };
}
