import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { createServer, type IncomingMessage, type ServerResponse } from 'node:http';
import type { AddressInfo } from 'node:net';

/** A fault injected into an image response. Each applies to one request for its path. */
export type FactoryFault =
  /** The connection is closed after this many bytes of the body. */
  | { readonly kind: 'cut'; readonly afterBytes: number }
  /** Content-Length is larger or smaller than the body. */
  | { readonly kind: 'wrong-length'; readonly contentLength: number }
  | { readonly kind: 'status'; readonly status: number };

/**
 * A simulated Image Factory over real HTTP. It stores posted schematics, serves images with Content-Length, ETag and
 * range support, and reports errors in plain text.
 */
export class SimFactory {
  /** Contents by `SCHEMATIC/VERSION/NAME`. */
  readonly images = new Map<string, Uint8Array>();
  readonly schematics = new Map<string, string>();
  /** The request log, with entries such as `GET /image/… bytes=10-`. */
  readonly requests: string[] = [];
  readonly #troubles = new Map<string, FactoryFault[]>();
  readonly #server = createServer((request, response) => void this.#answer(request, response));

  static async start(address: string): Promise<SimFactory> {
    const factory = new SimFactory();
    factory.#server.listen(0, address);
    await once(factory.#server, 'listening');
    return factory;
  }

  get url(): string {
    const { address, port } = this.#server.address() as AddressInfo;
    return `http://${address}:${port}`;
  }

  trouble(key: string, ...faults: readonly FactoryFault[]): void {
    this.#troubles.set(key, [...faults]);
  }

  async close(): Promise<void> {
    const closed = once(this.#server, 'close');
    this.#server.close();
    this.#server.closeAllConnections();
    await closed;
  }

  async #answer(request: IncomingMessage, response: ServerResponse): Promise<void> {
    const { method = '', url = '', headers } = request;
    this.requests.push([method, url, headers.range].filter(Boolean).join(' '));
    if (method === 'POST' && url === '/schematics') {
      const text = Buffer.concat(await Array.fromAsync(request as AsyncIterable<Buffer>)).toString();
      const id = createHash('sha256').update(text).digest('hex');
      this.schematics.set(id, text);
      response.writeHead(201, { 'content-type': 'application/json' }).end(JSON.stringify({ id, schematic: text }));
      return;
    }
    const key = url.replace(/^\/image\//, '');
    const content = this.images.get(key);
    const fault = this.#troubles.get(key)?.shift();
    if (fault?.kind === 'status') {
      response.writeHead(fault.status).end('out of order');
      return;
    }
    if (content === undefined) {
      response.writeHead(404).end(`no image ${key}`);
      return;
    }
    const etag = `"${createHash('sha256').update(content).digest('hex').slice(0, 16)}"`;
    const rangeStart = /^bytes=(\d+)-$/.exec(headers.range ?? '')?.[1];
    const start = rangeStart === undefined || headers['if-range'] !== etag ? 0 : Number(rangeStart);
    if (start > content.length) {
      response.writeHead(416).end();
      return;
    }
    const body = content.subarray(start);
    const length = fault?.kind === 'wrong-length' ? fault.contentLength : body.length;
    response.writeHead(start === 0 ? 200 : 206, {
      etag,
      'content-length': length,
      ...(start === 0 ? {} : { 'content-range': `bytes ${start}-${content.length - 1}/${content.length}` }),
    });
    if (fault === undefined) {
      response.end(body);
      return;
    }
    // Flush the partial body before closing the connection.
    const sent = fault.kind === 'cut' ? body.subarray(0, fault.afterBytes) : body.subarray(0, length);
    response.write(sent, () => request.socket.destroySoon());
  }
}
