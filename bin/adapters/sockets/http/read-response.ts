import type { ClientRequest } from 'node:http';
import type { HttpResult } from '../../../../core/ports.ts';

const maxBodyBytes = 1_000_000;

/** Reads a complete response. Aborts the request if the body exceeds 1 MB. */
export const readResponse = (call: ClientRequest): Promise<HttpResult> =>
  new Promise((resolve, reject) => {
    call.on('error', reject).on('response', (answer) => {
      let text = '';
      answer
        .setEncoding('utf8')
        .on('data', (chunk: string) => {
          text += chunk;
          if (text.length > maxBodyBytes) call.destroy(new Error('the response exceeds 1 MB'));
        })
        .on('end', () => {
          const headers = Object.entries(answer.headers).map(([name, value]) => [name, String(value)] as const);
          resolve({ status: answer.statusCode ?? 0, headers: Object.fromEntries(headers), text });
        })
        .on('error', reject);
    });
  });
