import type { IncomingMessage } from 'node:http';
import { type RequestOptions, request } from 'node:https';
import { buffer } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { gunzip } from 'node:zlib';

/**
 * Sends one request and reads the whole response, which the API server gzips if it is large. Rejects if the connection
 * closes early. A GET is repeated if a kept-alive connection turns out to be closed, as after the VIP has moved.
 */
export async function httpsRequest(
  url: string,
  options: Omit<RequestOptions, 'headers'> & { readonly headers: Readonly<Record<string, string>> },
  body: string | undefined,
): Promise<{ readonly code: number; readonly body: string; readonly retryAfter: string | undefined }> {
  const length = body === undefined ? {} : { 'Content-Length': Buffer.byteLength(body) };
  const headers = { ...options.headers, ...length, 'Accept-Encoding': 'gzip' };
  const response = await new Promise<IncomingMessage>((resolve, reject) => {
    const send = () => {
      let isAnswered = false;
      const sent = request(url, { ...options, headers }, (answer) => {
        isAnswered = true;
        resolve(answer);
      });
      sent.on('error', (error: NodeJS.ErrnoException) => {
        if (sent.reusedSocket && error.code === 'ECONNRESET' && options.method === 'GET' && !isAnswered) send();
        else reject(error);
      });
      sent.end(body);
    };
    send();
  });
  const bytes = await buffer(response);
  const plain = response.headers['content-encoding'] === 'gzip' ? await promisify(gunzip)(bytes) : bytes;
  return { code: response.statusCode ?? 0, body: plain.toString(), retryAfter: response.headers['retry-after'] };
}
