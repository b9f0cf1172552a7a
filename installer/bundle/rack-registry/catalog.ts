import { createPublicKey, type KeyObject } from 'node:crypto';
import { z } from 'zod';
import type { Entry } from '../../../core/oci-content.ts';
import { isSignedBy, signBytes } from '../archive/signature.ts';
import { entrySchema } from '../content.ts';

const catalogSchema = z.object({ generation: z.int().positive(), entries: z.array(entrySchema) });

/** What every control plane's registry is to hold. A registry follows the highest generation that it can find. */
export interface Catalog {
  readonly generation: number;
  readonly entries: readonly Entry[];
}

export interface SignedCatalog extends Catalog {
  /** As it is stored and sent: a line with the signature in base64, and a line of JSON. */
  readonly text: string;
}

export function signCatalog(catalog: Catalog, key: KeyObject): SignedCatalog {
  const json = JSON.stringify(catalog);
  return { ...catalog, text: `${signBytes(Buffer.from(json), key).toString('base64')}\n${json}` };
}

/** Returns `undefined` unless the text is a catalog that was signed with this Ed25519 key, given as 64 hex digits. */
export function parseCatalog(text: string, signer: string): SignedCatalog | undefined {
  const [signature = '', json = ''] = text.split('\n');
  const x = Buffer.from(signer, 'hex').toString('base64url');
  const key = createPublicKey({ format: 'jwk', key: { kty: 'OKP', crv: 'Ed25519', x } });
  if (!isSignedBy(Buffer.from(json), Buffer.from(signature, 'base64'), key)) return undefined;
  const { data } = catalogSchema.safeParse(JSON.parse(json));
  return data && { ...data, text: `${signature}\n${json}` };
}
