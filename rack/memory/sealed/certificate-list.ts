import { createHmac } from 'node:crypto';
import { join } from 'node:path';
import type { Clock, Files } from '../../../core/ports.ts';
import { type AuthorityCertificates, readCertificate } from '../../../talos/index.ts';

/** Sealed keys as they lie on the disk, and the identities that are there to open them. */
export interface SealedKeys {
  readonly sealed: string;
  readonly identities: readonly string[];
}

interface ListPorts {
  readonly files: Pick<Files, 'readText' | 'writeAtomically'>;
  readonly clock: Pick<Clock, 'now'>;
}

/**
 * The certificates of a cluster's authorities beside its sealed keys: they are no secret, and saying how long they are good needs no
 * key. The list is signed, so that only who may open the keys can make it, for these certificates and these sealed keys.
 */
export function certificateList(directory: string, { files, clock }: ListPorts) {
  const path = join(directory, 'certificates.signed');
  return {
    /** `undefined` when there is none, when it is damaged or not of these keys, and when one of them has ended. */
    async read(keys: SealedKeys): Promise<AuthorityCertificates | undefined> {
      const list = await files.readText(path).catch(() => undefined);
      const [signature, text = ''] = (list ?? '').split('\n');
      if (signature !== sign(text, keys)) return undefined;
      const certificates = JSON.parse(text) as AuthorityCertificates;
      // They were good when this was signed, and time is all that can have changed since: who opens the keys tells what has ended.
      const hasEnded = ({ crt }: { crt: string }) => (readCertificate(crt)?.validToDate ?? 0) <= clock.now();
      return Object.values(certificates).some(hasEnded) ? undefined : certificates;
    },
    /** Without the list it only takes longer: what stands in its way is nobody's concern. */
    async keep(certificates: AuthorityCertificates, keys: SealedKeys): Promise<void> {
      const text = JSON.stringify(certificates);
      await files.writeAtomically(path, `${sign(text, keys)}\n${text}\n`, 0o600).catch(() => undefined);
    },
  };
}

/** The certificates alone, whatever else is with them. */
export const certificatesOf = ({
  osCa,
  kubernetesCa,
  etcdCa,
  aggregatorCa,
}: AuthorityCertificates): AuthorityCertificates => ({
  osCa: { crt: osCa.crt },
  kubernetesCa: { crt: kubernetesCa.crt },
  etcdCa: { crt: etcdCa.crt },
  aggregatorCa: { crt: aggregatorCa.crt },
});

const sign = (text: string, { sealed, identities }: SealedKeys) =>
  createHmac('sha256', identities.join('\n')).update(`${text}\n${sealed}`).digest('hex');
