import { createHash, type X509Certificate } from 'node:crypto';
import type { TalosTarget } from './open-channel.ts';
import { type ProbeOptions, probeTls } from './probe-tls.ts';

/** The unverified certificate that a machine presents. */
export interface PresentedCertificate {
  /** As printed on the machine's console: base64 SHA-256 of the SubjectPublicKeyInfo (RFC 5280 4.1). */
  readonly fingerprint: string;
  readonly pem: string;
}

/** Fetches the certificate that a machine presents, without verifying it. Throws `talos/unreachable`. */
export const probeCertificate = (
  target: Pick<TalosTarget, 'address' | 'port'>,
  options: ProbeOptions = {},
): Promise<PresentedCertificate> =>
  probeTls(target, options, {
    minVersion: 'TLSv1.2',
    watch: (socket, learn, fail) =>
      socket.once('secureConnect', () => {
        const leaf = socket.getPeerX509Certificate();
        if (leaf === undefined) fail('it presented no certificate');
        else learn(describeCertificate(leaf));
      }),
  });

export const describeCertificate = (leaf: X509Certificate): PresentedCertificate => ({
  fingerprint: fingerprintOf(leaf),
  pem: leaf.toString(),
});

const fingerprintOf = (certificate: X509Certificate): string =>
  createHash('sha256')
    .update(certificate.publicKey.export({ type: 'spki', format: 'der' }))
    .digest('base64');
