import { request } from 'node:https';
import { connect, type TLSSocket } from 'node:tls';
import { type FetchPinned } from '../../../../core/ports.ts';
import { seconds } from '../../../../core/values/millis.ts';
import { scaleTimeout } from '../../../../core/values/timeout-scale.ts';
import { certificateUntrusted, httpRequestFailed } from '../../platform-faults.ts';
import { errorCodeOf } from '../../system-error.ts';
import { readResponse } from './read-response.ts';
import { trustedCas } from './trusted-cas.ts';

/** BMCs are slow to respond. */
const requestTimeout = seconds(30);

/** Sends an HTTPS request, but only after connecting and verifying the server's certificate. */
export const fetchPinned: FetchPinned = async ({ method, url, headers = {}, body, certificate }, signal) => {
  const combinedSignal = AbortSignal.any([AbortSignal.timeout(scaleTimeout(requestTimeout)), signal]);
  const requestFailed = (cause: unknown) => httpRequestFailed({ url, why: reasonOf(cause) }, { cause });
  const socket = await connectTo(new URL(url), certificate === undefined, combinedSignal).catch((cause: unknown) => {
    throw requestFailed(cause);
  });
  try {
    const shown = socket.getPeerCertificate().fingerprint256;
    const isKnown = certificate === undefined ? socket.authorized : shown === certificate;
    if (!isKnown) throw certificateUntrusted({ url, shown, wanted: certificate });
    const length = body === undefined ? {} : { 'content-length': String(Buffer.byteLength(body)) };
    const call = request(url, {
      method,
      headers: { ...headers, ...length },
      signal: combinedSignal,
      createConnection: () => socket,
    });
    const answer = readResponse(call);
    call.end(body);
    return await answer.catch((cause: unknown) => {
      throw requestFailed(cause);
    });
  } finally {
    socket.destroy();
  }
};

const connectTo = ({ hostname, port }: URL, needsCas: boolean, signal: AbortSignal): Promise<TLSSocket> =>
  new Promise((resolve, reject) => {
    const socket = connect({
      host: hostname,
      port: port === '' ? 443 : Number(port),
      rejectUnauthorized: false,
      ...(needsCas && { secureContext: trustedCas() }),
    });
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

function reasonOf(cause: unknown): string {
  const code = errorCodeOf(cause) ?? '';
  if (/^ERR_SSL_.*(PROTOCOL|VERSION|HANDSHAKE_FAILURE|KEY_TOO_SMALL|RENEGOTIATION)/.test(code))
    return `the TLS handshake failed (${code}). The BMC may support only TLS older than 1.2: update its firmware, or set bmc.through: ipmi`;
  return cause instanceof Error ? cause.message : String(cause);
}
