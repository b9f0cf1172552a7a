import { stringify } from 'yaml';
import type { Clock, Random } from '../../../core/ports.ts';
import { seconds } from '../../../core/values/millis.ts';
import { createLeaf } from '../certificates/certificate.ts';
import { encodePem } from '../certificates/pem-base64.ts';
import type { TalosSecrets } from '../secrets/talos-secrets.ts';

export interface AdminKubeconfigRequest {
  readonly cluster: string;
  /** URL of the Kubernetes API. */
  readonly endpoint: string;
  /** Lifetime of the client certificate. Defaults to one year, like `cluster.adminKubeconfig` in Talos. */
  readonly hours?: number;
}

/**
 * Generates an admin kubeconfig offline, with the same certificate attributes, names and layout as one from a control
 * plane. It works until its certificate expires, even if the secrets are lost.
 */
export async function createAdminKubeconfig(
  secrets: Pick<TalosSecrets, 'kubernetesCa'>,
  { cluster, endpoint, hours = 8_760 }: AdminKubeconfigRequest,
  ports: { clock: Clock; random: Random },
): Promise<string> {
  const client = await createLeaf(
    {
      authority: secrets.kubernetesCa,
      commonName: 'admin',
      organizations: ['system:masters'],
      usage: 'client',
      keyEncipherment: true,
      backdated: seconds(10),
      hours,
    },
    ports,
  );
  const user = `admin@${cluster}`;
  return stringify(
    {
      apiVersion: 'v1',
      kind: 'Config',
      clusters: [
        {
          name: cluster,
          cluster: { server: endpoint, 'certificate-authority-data': encodePem(secrets.kubernetesCa.crt) },
        },
      ],
      users: [
        {
          name: user,
          user: { 'client-certificate-data': encodePem(client.crt), 'client-key-data': encodePem(client.key) },
        },
      ],
      contexts: [{ name: user, context: { cluster, namespace: 'default', user } }],
      'current-context': user,
    },
    { lineWidth: 0 },
  );
}
