import { once } from 'node:events';
import { connect } from 'node:http2';
import { seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';

/** `refused`: nothing listens there, or it does not speak gRPC's HTTP/2. `unknown`: the nodes may still reach it. */
export type KmsAnswer = { readonly kind: 'responds' } | { readonly kind: 'refused' | 'unknown'; readonly why: string };

const refusals = /^(ECONNREFUSED|ERR_HTTP2_|ERR_SSL_|EPROTO)/;

/**
 * Checks that a KMS server accepts an HTTP/2 connection. No request is sent, and the certificate is not verified,
 * because the nodes may trust other CAs than this computer. Never rejects.
 */
export async function probeKms(url: string, stop: AbortSignal): Promise<KmsAnswer> {
  const signal = AbortSignal.any([stop, AbortSignal.timeout(scaleTimeout(seconds(10)))]);
  const address = URL.parse(url.replace(/^grpc:/, 'http:'));
  if (address === null) return { kind: 'refused', why: 'it is not a URL' };
  const session = connect(address, { rejectUnauthorized: false });
  try {
    const closed = once(session, 'close').then(() => false);
    const responds = await Promise.race([once(session, 'remoteSettings', { signal }).then(() => true), closed]);
    return responds ? { kind: 'responds' } : { kind: 'refused', why: 'it closed the connection' };
  } catch (thrown) {
    const { code = 'no response' } = thrown as NodeJS.ErrnoException;
    if (signal.aborted) return { kind: 'unknown', why: 'it timed out' };
    return { kind: refusals.test(code) ? 'refused' : 'unknown', why: code };
  } finally {
    session.on('error', () => undefined).destroy();
  }
}
