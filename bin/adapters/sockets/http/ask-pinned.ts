import { request } from 'node:https';
import { connect, type TLSSocket } from 'node:tls';
import { type AskPinned } from '../../../../core/ports.ts';
import { seconds } from '../../../../core/values/millis.ts';
import { certificateUnknown, httpUnanswered } from '../../platform-faults.ts';
import { readAnswer } from './read-answer.ts';

/** BMCs are slow to respond. */
const patience = seconds(30);

/** Sends an HTTPS request, but only after connecting and verifying the server's certificate. */
export const askPinned: AskPinned = async ({ method, url, headers = {}, body, certificate }, signal) => {
  const either = AbortSignal.any([AbortSignal.timeout(patience), signal]);
  const unanswered = (cause: unknown) =>
    httpUnanswered({ url, why: cause instanceof Error ? cause.message : String(cause) }, { cause });
  const socket = await connectTo(new URL(url), either).catch((cause: unknown) => {
    throw unanswered(cause);
  });
  try {
    const shown = socket.getPeerCertificate().fingerprint256;
    const isKnown = certificate === undefined ? socket.authorized : shown === certificate;
    if (!isKnown) throw certificateUnknown({ url, shown, wanted: certificate });
    const length = body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) };
    const call = request(url, {
      method,
      headers: { ...headers, ...length },
      signal: either,
      createConnection: () => socket,
    });
    const answer = readAnswer(call);
    call.end(body);
    return await answer.catch((cause: unknown) => {
      throw unanswered(cause);
    });
  } finally {
    socket.destroy();
  }
};

const connectTo = ({ hostname, port }: URL, signal: AbortSignal): Promise<TLSSocket> =>
  new Promise((resolve, reject) => {
    const socket = connect({ host: hostname, port: port === '' ? 443 : Number(port), rejectUnauthorized: false });
    const onAbort = () => socket.destroy(new Error('timed out'));
    signal.addEventListener('abort', onAbort, { once: true });
    if (signal.aborted) onAbort();
    socket.once('secureConnect', () => {
      signal.removeEventListener('abort', onAbort);
      socket.off('error', reject);
      resolve(socket);
    });
    socket.once('error', reject);
    socket.once('close', () => {
      signal.removeEventListener('abort', onAbort);
      reject(new Error('the connection was closed'));
    });
  });
