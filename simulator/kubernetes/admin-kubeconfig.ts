import { gzipSync } from 'node:zlib';
import { stringify } from 'yaml';
import type { Clock } from '../../core/ports.ts';
import { tarOf } from '../../pxe/index.ts';
import type { NodeConfig } from '../config/node-config.ts';
import { issueLeaf } from '../sim-pki.ts';

const tarHeaderBytes = 512;

/**
 * The admin kubeconfig as a control plane sends it: a gzipped tar with one file. Talos never closes its tar writer, so
 * the archive has neither padding nor an end marker.
 */
export async function kubeconfigArchive(config: NodeConfig, clock: Clock): Promise<Uint8Array> {
  const content = Buffer.from(await renderKubeconfig(config, clock));
  const archive = await tarOf([['kubeconfig', content]]);
  return gzipSync(archive.subarray(0, tarHeaderBytes + content.length));
}

async function renderKubeconfig({ cluster }: NodeConfig, clock: Clock): Promise<string> {
  const { cert, key } = await issueLeaf(
    { cert: cluster.ca.crt, key: cluster.ca.key ?? '' },
    { subject: { CN: 'admin', O: 'system:masters' }, usage: 'client', names: [], hours: 8760 },
    clock,
  );
  const base64 = (pem: string) => Buffer.from(pem).toString('base64');
  const user = `admin@${cluster.name}`;
  return stringify({
    apiVersion: 'v1',
    kind: 'Config',
    clusters: [
      {
        name: cluster.name,
        cluster: {
          server: cluster.endpoint.href.replace(/\/$/, ''),
          'certificate-authority-data': base64(cluster.ca.crt),
        },
      },
    ],
    users: [{ name: user, user: { 'client-certificate-data': base64(cert), 'client-key-data': base64(key) } }],
    contexts: [{ name: user, context: { cluster: cluster.name, namespace: 'default', user } }],
    'current-context': user,
  });
}
