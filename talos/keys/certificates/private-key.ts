import { createPrivateKey, KeyObject, type webcrypto } from 'node:crypto';

/** The key algorithms used in a Talos cluster. */
export type KeyKind = 'ed25519' | 'ecdsa-p256' | 'rsa-4096';

const generation = {
  ed25519: { name: 'Ed25519' },
  'ecdsa-p256': { name: 'ECDSA', namedCurve: 'P-256' },
  'rsa-4096': {
    name: 'RSASSA-PKCS1-v1_5',
    hash: 'SHA-256',
    modulusLength: 4096,
    publicExponent: Uint8Array.of(1, 0, 1),
  },
} as const;

export async function createKeyPair(kind: KeyKind): Promise<webcrypto.CryptoKeyPair> {
  return (await crypto.subtle.generateKey(generation[kind], true, ['sign', 'verify'])) as webcrypto.CryptoKeyPair;
}

/**
 * Encodes a private key with the PEM label that selects the Talos parser: `ED25519 PRIVATE KEY` (PKCS #8), `EC PRIVATE
 * KEY` (SEC 1, RFC 5915) or `RSA PRIVATE KEY` (PKCS #1, RFC 8017).
 */
export function encodePrivateKey(key: webcrypto.CryptoKey): string {
  const object = KeyObject.from(key);
  switch (object.asymmetricKeyType) {
    case 'ec':
      return object.export({ type: 'sec1', format: 'pem' }).toString();
    case 'rsa':
      return object.export({ type: 'pkcs1', format: 'pem' }).toString();
    default:
      return object
        .export({ type: 'pkcs8', format: 'pem' })
        .toString()
        .replaceAll(' PRIVATE KEY', ' ED25519 PRIVATE KEY');
  }
}

/** Relabels a key for OpenSSL, which rejects the Talos label for Ed25519. The body is plain PKCS #8. */
export const opensslPem = (pem: string): string => pem.replaceAll('ED25519 PRIVATE KEY', 'PRIVATE KEY');

/** Returns the algorithm for keys issued by a CA with this key: the same one, with P-256 for any elliptic curve. */
export function keyKindOf(pem: string): KeyKind {
  switch (createPrivateKey(opensslPem(pem)).asymmetricKeyType) {
    case 'ed25519':
      return 'ed25519';
    case 'rsa':
      return 'rsa-4096';
    default:
      return 'ecdsa-p256';
  }
}

/**
 * Imports a signing key with its signature algorithm: that of Go's x509 package for Ed25519 and ECDSA, and SHA-512 for
 * RSA, as in Talos. Throws if the PEM holds no valid key.
 */
export function importSigningKey(pem: string): {
  key: webcrypto.CryptoKey;
  algorithm: { name: string; hash?: string };
} {
  const object = createPrivateKey(opensslPem(pem));
  const [generate, algorithm] = signing(object);
  return { key: object.toCryptoKey(generate, false, ['sign']), algorithm };
}

type Signing = readonly [
  generate: { name: string; namedCurve?: string; hash?: string },
  algorithm: { name: string; hash?: string },
];

function signing({ asymmetricKeyType, asymmetricKeyDetails }: KeyObject): Signing {
  if (asymmetricKeyType === 'ed25519') return [generation.ed25519, { name: 'Ed25519' }];
  if (asymmetricKeyType === 'rsa') {
    const rsa = { name: 'RSASSA-PKCS1-v1_5', hash: 'SHA-512' };
    return [rsa, rsa];
  }
  const curve = curves[asymmetricKeyDetails?.namedCurve ?? ''] ?? curves.prime256v1;
  return [
    { name: 'ECDSA', namedCurve: curve.name },
    { name: 'ECDSA', hash: curve.hash },
  ];
}

/** Curves by their OpenSSL names, each with the hash of matching strength (RFC 5758 3.2). */
const curves: Readonly<Record<string, { name: string; hash: string }>> & {
  prime256v1: { name: string; hash: string };
} = {
  prime256v1: { name: 'P-256', hash: 'SHA-256' },
  secp384r1: { name: 'P-384', hash: 'SHA-384' },
  secp521r1: { name: 'P-521', hash: 'SHA-512' },
};
