import { createPrivateKey, X509Certificate } from 'node:crypto';
import type { Clock } from '../../../core/ports.ts';
import type { CertificateAndKey } from '../certificates/certificate.ts';
import { caExpired, caUnusable } from '../certificates/pki-faults.ts';
import { opensslPem } from '../certificates/private-key.ts';
import type { TalosSecrets } from './talos-secrets.ts';

/** Display names of the cluster's CAs. */
export const caDisplayNames = {
  osCa: 'of the Talos API (certs.os)',
  kubernetesCa: 'of Kubernetes (certs.k8s)',
  etcdCa: 'of etcd (certs.etcd)',
  aggregatorCa: 'of the API aggregator (certs.k8saggregator)',
} as const;

/** Only the CA certificates, which are not secret. */
export type CaCertificates = Readonly<Record<keyof typeof caDisplayNames, Pick<CertificateAndKey, 'crt'>>>;

/**
 * Checks that these secrets can issue certificates: each key matches its certificate, which is an unexpired CA. Throws
 * `talos/authority-unusable` and `talos/authority-expired`.
 */
export function checkSecrets(secrets: TalosSecrets, clock: Pick<Clock, 'now'>): void {
  for (const [name, authority] of Object.entries(caDisplayNames)) {
    const { crt, key } = secrets[name as keyof typeof caDisplayNames];
    const refuse = (why: string) => caUnusable({ authority, why });
    const certificate = readCertificate(crt);
    if (certificate === undefined) throw refuse('its certificate cannot be parsed');
    if (!certificate.ca) throw refuse('its certificate is not a CA certificate');
    const fits = keyMatches(certificate, key);
    if (fits === undefined) throw refuse('its key cannot be parsed');
    if (!fits) throw refuse('its key does not match its certificate');
    if (certificate.validToDate <= clock.now()) throw caExpired({ authority, since: certificate.validTo });
  }
  try {
    createPrivateKey(opensslPem(secrets.serviceAccountKey));
  } catch {
    throw caUnusable({
      authority: 'of service accounts (certs.k8sserviceaccount)',
      why: 'its key cannot be parsed',
    });
  }
}

export function readCertificate(pem: string): X509Certificate | undefined {
  try {
    return new X509Certificate(pem);
  } catch {
    return undefined;
  }
}

/**
 * Whether the key matches the certificate, or `undefined` if it cannot be parsed. The OpenSSL error is dropped, because
 * it might quote the key.
 */
export function keyMatches(certificate: X509Certificate, key: string): boolean | undefined {
  try {
    return certificate.checkPrivateKey(createPrivateKey(opensslPem(key)));
  } catch {
    return undefined;
  }
}
