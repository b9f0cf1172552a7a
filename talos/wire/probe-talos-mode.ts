import type { TalosMode } from '../../core/machines/machine.ts';
import type { TalosTarget } from './open-channel.ts';
import { type ProbeOptions, probeTls } from './probe-tls.ts';

/** OpenSSL's code for the certificate_required alert (RFC 8446 6.2). */
const certificateRequired = 'ERR_SSL_TLSV13_ALERT_CERTIFICATE_REQUIRED';

/**
 * Detects the mode of a machine's Talos API from TLS alone: maintenance mode accepts any client, and a configured
 * machine rejects one without a certificate. The rejection arrives after the client has completed its handshake, so
 * this waits for the first HTTP/2 byte, which the server sends first (RFC 9113 3.4). Nothing is sent, because a server
 * that closes with unread data resets the connection and the alert may be lost. Throws `talos/unreachable`.
 */
export const probeTalosMode = (
  target: Pick<TalosTarget, 'address' | 'port'>,
  options: ProbeOptions = {},
): Promise<TalosMode> =>
  probeTls(target, options, {
    minVersion: 'TLSv1.3',
    watch: (socket, learn) => {
      socket.once('data', () => learn('maintenance'));
      socket.once('error', (error: NodeJS.ErrnoException) => {
        if (error.code === certificateRequired) learn('configured');
      });
    },
  });
