import { createHmac } from 'node:crypto';
import { join } from 'node:path';
import type { Clock, Files } from '../../../core/ports.ts';
import { type CaCertificates, readCertificate } from '../../../talos/index.ts';

/** The encrypted secrets as stored on disk, and the age identities available to decrypt them. */
export interface EncryptedSecrets {
  readonly sealed: string;
  readonly identities: readonly string[];
}

interface ListPorts {
  readonly files: Pick<Files, 'readText' | 'writeAtomically'>;
  readonly clock: Pick<Clock, 'now'>;
}

/**
 * A cache of the CA certificates next to the encrypted secrets, so that expiry can be reported without decrypting. The
 * certificates are public. The list is signed, so only a holder of the identities can create it, and it is bound to
 * these certificates and these encrypted secrets.
 */
export function certificateList(directory: string, { files, clock }: ListPorts) {
  const path = join(directory, 'certificates.signed');
  return {
    /** Returns `undefined` if the list is missing, corrupt or for other secrets, or if a certificate has expired. */
    async read(keys: EncryptedSecrets): Promise<CaCertificates | undefined> {
      const list = await files.readText(path).catch(() => undefined);
      const [signature, text = ''] = (list ?? '').split('\n');
      if (signature !== sign(text, keys)) return undefined;
      const certificates = JSON.parse(text) as CaCertificates;
      // They were valid when signed, so only expiry needs checking. Decrypting the secrets then reports which one
      // expired.
      const hasExpired = ({ crt }: { crt: string }) => (readCertificate(crt)?.validToDate ?? 0) <= clock.now();
      return Object.values(certificates).some(hasExpired) ? undefined : certificates;
    },
    /** Write errors are ignored, because the list is only a cache. */
    async keep(certificates: CaCertificates, keys: EncryptedSecrets): Promise<void> {
      const text = JSON.stringify(certificates);
      await files.writeAtomically(path, `${sign(text, keys)}\n${text}\n`, 0o600).catch(() => undefined);
    },
  };
}

/** Extracts the CA certificates, without keys or other fields. */
export const certificatesOf = ({ osCa, kubernetesCa, etcdCa, aggregatorCa }: CaCertificates): CaCertificates => ({
  osCa: { crt: osCa.crt },
  kubernetesCa: { crt: kubernetesCa.crt },
  etcdCa: { crt: etcdCa.crt },
  aggregatorCa: { crt: aggregatorCa.crt },
});

const sign = (text: string, { sealed, identities }: EncryptedSecrets) =>
  createHmac('sha256', identities.join('\n')).update(`${text}\n${sealed}`).digest('hex');
