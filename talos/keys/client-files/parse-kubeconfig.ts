import { z } from 'zod';
import { parseYamlStrings } from '../../document/parse-yaml-strings.ts';
import { decodePem } from '../certificates/pem-base64.ts';
import { kubeconfigInvalid } from '../certificates/pki-faults.ts';

export interface KubeconfigCertificate {
  /** Display name of the certificate's owner. */
  readonly of: string;
  /** Empty for a user without a certificate. */
  readonly pem: string;
}

const name = z.string();
const data = z.string().default('');
const file = z.object({
  clusters: z.array(z.object({ name, cluster: z.object({ 'certificate-authority-data': data }) })).default([]),
  users: z.array(z.object({ name, user: z.object({ 'client-certificate-data': data }) })).default([]),
});

/** Extracts the certificates from a kubeconfig. Throws `talos/kubeconfig-invalid`, which never quotes a value. */
export function parseKubeconfig(yaml: string): readonly KubeconfigCertificate[] {
  const parsed = file.safeParse(parseYamlStrings(yaml));
  if (!parsed.success) throw kubeconfigInvalid(undefined);
  const { clusters, users } = parsed.data;
  return [
    ...clusters.map(({ name, cluster }) => ({
      of: `authority of cluster ${name}`,
      pem: decodePem(cluster['certificate-authority-data']),
    })),
    ...users.map(({ name, user }) => ({
      of: `client of user ${name}`,
      pem: decodePem(user['client-certificate-data']),
    })),
  ];
}
