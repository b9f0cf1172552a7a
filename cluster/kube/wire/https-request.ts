import type { IncomingMessage } from 'node:http';
import { type RequestOptions, request } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';

/**
 * Sends one request and reads the whole response, which the API server gzips if it is large. Rejects if the connection
 * closes early.
 */
export async function httpsRequest(
  url: string,
  options: Omit<RequestOptions, 'headers'> & { readonly headers: Readonly<Record<string, string>> },
  body: string | undefined,
): Promise<{ readonly code: number; readonly body: string }> {
  const length = body === undefined ? {} : { 'Content-Length': Buffer.byteLength(body) };
  const headers = { ...options.headers, ...length, 'Accept-Encoding': 'gzip' };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    request(url, { ...options, headers }, resolve)
      .on('error', reject)
      .end(body);
  });
  const bytes = await buffer(response);
  const plain = response.headers['content-encoding'] === 'gzip' ? await promisify(gunzip)(bytes) : bytes;
  return { code: response.statusCode ?? 0, body: plain.toString() };
}
