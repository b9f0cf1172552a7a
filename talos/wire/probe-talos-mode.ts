import type { X509Certificate } from 'node:crypto';
import type { TalosMode } from '../../core/machines/machine.ts';
import type { TalosTarget } from './open-channel.ts';
import { type ProbeOptions, probeTls } from './probe-tls.ts';

/** OpenSSL's code for the certificate_required alert (RFC 8446 6.2). */
const certificateRequired = 'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED';

export type ProbedTalos =
  | { readonly mode: 'configured' }
  /** `certificate` is not verified. */
  | { readonly mode: 'maintenance'; readonly certificate: X509Certificate };

/**
 * Detects the mode of a machine's Talos API from TLS alone: maintenance mode accepts any client, and a configured
 * machine rejects one without a certificate. The rejection arrives after the client has completed its handshake, so
 * this waits for the first HTTP/2 byte, which the server sends first (RFC 9113 3.4). Nothing is sent, because a server
 * that closes with unread data resets the connection and the alert may be lost. Throws `talos/unreachable`.
 */
export const probeTalos = (
  target: Pick<TalosTarget, 'address' | 'port'>,
  options: ProbeOptions = {},
): Promise<ProbedTalos> =>
  probeTls(target, options, {
    minVersion: 'TLSv1.3',
    watch: (socket, learn, fail) => {
      socket.once('data', () => {
        const certificate = socket.getPeerX509Certificate();
        if (certificate === undefined) fail('it presented no certificate');
        else learn({ mode: 'maintenance', certificate });
      });
      socket.once('error', (error: NodeJS.ErrnoException) => {
        if (error.code === certificateRequired) learn({ mode: 'configured' });
      });
    },
  });

export const probeTalosMode = async (...probe: Parameters<typeof probeTalos>): Promise<TalosMode> =>
  (await probeTalos(...probe)).mode;
