import { generateKeyPairSync } from 'node:crypto';
import type { Clock } from '../../core/ports.ts';
import { createCa } from '../keys/certificates/certificate.ts';
import type { TalosSecrets } from '../keys/secrets/talos-secrets.ts';
import { trueRandom } from './true-random.ts';

/** Generates secrets with real CAs in milliseconds, by using a small service account key. */
export async function smallSecrets(clock: Clock): Promise<TalosSecrets> {
  const ports = { clock, random: trueRandom };
  const { privateKey } = generateKeyPairSync('ec', { namedCurve: 'P-256' });
  const [osCa, etcdCa, kubernetesCa, aggregatorCa] = await Promise.all([
    createCa({ kind: 'ed25519', organization: 'talos' }, ports),
    createCa({ kind: 'ecdsa-p256', organization: 'etcd' }, ports),
    createCa({ kind: 'ecdsa-p256', organization: 'kubernetes' }, ports),
    createCa({ kind: 'ecdsa-p256' }, ports),
  ]);
  return {
    clusterId: 'cluster-id=',
    clusterSecret: 'cluster-secret=',
    bootstrapToken: 'aaaaaa.bbbbbbbbbbbbbbbb',
    secretboxEncryptionSecret: 'secretbox-secret=',
    trustdToken: 'cccccc.dddddddddddddddd',
    etcdCa,
    kubernetesCa,
    aggregatorCa,
    osCa,
    serviceAccountKey: privateKey.export({ type: 'sec1', format: 'pem' }).toString(),
  };
}
