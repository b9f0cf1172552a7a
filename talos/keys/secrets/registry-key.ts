import { createPrivateKey, createPublicKey, hkdfSync, type KeyObject } from 'node:crypto';
import type { TalosSecrets } from './talos-secrets.ts';

/** The PKCS #8 encoding of an Ed25519 key, up to its 32 bytes (RFC 8410). */
const ed25519Prefix = Buffer.from('302e020100300506032b657004220420', 'hex');

/**
 * The key that signs the content list of an air-gapped rack's registry. It is derived from the etcd CA's key, which
 * workers do not have and CA rotation does not replace, so the secrets need no further entry.
 */
export function registryKeyOf({ etcdCa }: Pick<TalosSecrets, 'etcdCa'>): KeyObject {
  const material = etcdCa.key.replaceAll(/-----[^-]+-----|\s/g, '');
  const seed = Buffer.from(hkdfSync('sha256', material, '', 'rackwright registry', 32));
  return createPrivateKey({ key: Buffer.concat([ed25519Prefix, seed]), format: 'der', type: 'pkcs8' });
}

/** The public half of `registryKeyOf`, as 64 hex digits. */
export const registryPublicKeyOf = (secrets: Pick<TalosSecrets, 'etcdCa'>): string =>
  createPublicKey(registryKeyOf(secrets)).export({ format: 'der', type: 'spki' }).subarray(-32).toString('hex');
