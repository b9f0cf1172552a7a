import { createPrivateKey, createPublicKey, type KeyObject, sign, verify } from 'node:crypto';
import type { Files } from '../../../core/ports.ts';
import { keyUnusable } from '../bundle-faults.ts';

/** Reads a PEM key: Ed25519, ECDSA or RSA. Fault `installer/bundle-key-unusable`. */
export async function readKey(
  path: string,
  type: 'private' | 'public',
  files: Pick<Files, 'readText'>,
): Promise<KeyObject> {
  const text = await files.readText(path);
  if (text === undefined) throw keyUnusable({ path, why: 'it does not exist' });
  try {
    const key = type === 'private' ? createPrivateKey(text) : createPublicKey(text);
    if (/^(ed25519|ed448|ec|rsa)$/.test(key.asymmetricKeyType ?? '')) return key;
  } catch {
    // Reported below.
  }
  throw keyUnusable({ path, why: `it is not a ${type} key for signatures in PEM format` });
}

/** EdDSA has its own hash function. */
const hashFor = (key: KeyObject): string | null => (key.asymmetricKeyType?.startsWith('ed') ? null : 'sha256');

export const signBytes = (bytes: Uint8Array, key: KeyObject): Buffer => sign(hashFor(key), bytes, key);

export const isSignedBy = (bytes: Uint8Array, signature: Uint8Array, key: KeyObject): boolean =>
  verify(hashFor(key), bytes, key, signature);
