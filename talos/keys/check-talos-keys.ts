import type { Clock } from '../../core/ports.ts';
import { clientExpired, clientUnusable, otherClusterKeys } from './certificates/pki-faults.ts';
import { splitPem } from './certificates/split-pem.ts';
import { type CaCertificates, keyMatches, readCertificate } from './secrets/check-secrets.ts';
import type { TalosKeys } from './talos-keys.ts';

const clientAuth = '1.3.6.1.5.5.7.3.2';

/**
 * Checks offline whether machines would accept these client credentials now and, given the secrets, whether they belong
 * to that cluster. Throws `talos/client-certificate-expired`, `talos/client-certificate-unusable` and
 * `talos/other-cluster-keys`.
 */
export function checkTalosKeys(
  keys: TalosKeys,
  clock: Pick<Clock, 'now'>,
  secrets?: Pick<CaCertificates, 'osCa'>,
): void {
  const refuse = (why: string) => clientUnusable({ why });
  const client = readCertificate(keys.cert);
  if (client === undefined) throw refuse('it cannot be parsed');
  const fits = keyMatches(client, keys.key);
  if (fits === undefined) throw refuse('its key cannot be parsed');
  if (!fits) throw refuse('its key does not match the certificate');
  const isSignedBy = (pem: string) =>
    splitPem(pem).some((authority) => {
      const certificate = readCertificate(authority);
      return certificate !== undefined && client.verify(certificate.publicKey);
    });
  if (secrets !== undefined && !isSignedBy(secrets.osCa.crt)) throw otherClusterKeys(undefined);
  if (!isSignedBy(keys.ca)) throw refuse('it is not signed by the CA in the talosconfig');
  // Talos 1.2 and later reject a client certificate that has any other extended key usage.
  if (client.keyUsage.join() !== clientAuth) throw refuse('its extended key usage must be client authentication only');
  if (client.validFromDate > clock.now()) throw refuse(`it is not valid until ${client.validFrom}`);
  if (client.validToDate <= clock.now()) throw clientExpired({ since: client.validTo });
}
