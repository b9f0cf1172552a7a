import type { Clock, Random } from '../../../core/ports.ts';
import { createCa } from '../certificates/certificate.ts';
import { createKeyPair, encodePrivateKey } from '../certificates/private-key.ts';
import type { TalosSecrets } from './talos-secrets.ts';

/**
 * Generates cluster secrets with the algorithms, subjects and lifetimes that Talos has used since 1.7
 * (pkg/machinery/config/generate/secrets). Takes seconds, because one key is RSA 4096.
 */
export async function createSecrets(ports: { clock: Clock; random: Random }): Promise<TalosSecrets> {
  const { random } = ports;
  const [etcdCa, kubernetesCa, aggregatorCa, osCa, serviceAccount] = await Promise.all([
    createCa({ kind: 'ecdsa-p256', organization: 'etcd' }, ports),
    createClusterCa('kubernetesCa', ports),
    createCa({ kind: 'ecdsa-p256' }, ports),
    createClusterCa('osCa', ports),
    createKeyPair('rsa-4096'),
  ]);
  const key32 = (encoding: 'base64' | 'base64url') => Buffer.from(random.bytes(32)).toString(encoding);
  return {
    // Go's base64url keeps the padding, which Node omits.
    clusterId: `${key32('base64url')}=`,
    clusterSecret: key32('base64'),
    bootstrapToken: createToken(random),
    secretboxEncryptionSecret: key32('base64'),
    trustdToken: createToken(random),
    etcdCa,
    kubernetesCa,
    aggregatorCa,
    serviceAccountKey: encodePrivateKey(serviceAccount.privateKey),
    osCa,
  };
}

const caParameters = {
  kubernetesCa: { kind: 'ecdsa-p256', organization: 'kubernetes' },
  osCa: { kind: 'ed25519', organization: 'talos' },
} as const;

/** Creates a Talos or Kubernetes CA with the same parameters as for a new cluster. */
export const createClusterCa = (name: keyof typeof caParameters, ports: { clock: Clock; random: Random }) =>
  createCa(caParameters[name], ports);

const tokenCharacters = '0123456789abcdefghijklmnopqrstuvwxyz';

/** Generates `[a-z0-9]{6}.[a-z0-9]{16}` with uniformly distributed characters. */
function createToken(random: Random): string {
  const letters: string[] = [];
  while (letters.length < 22) {
    for (const byte of random.bytes(22)) {
      // 252 is the largest multiple of 36 that fits in a byte; higher values would cause modulo bias.
      if (byte < 252) letters.push(tokenCharacters.charAt(byte % 36));
    }
  }
  return `${letters.slice(0, 6).join('')}.${letters.slice(6, 22).join('')}`;
}
