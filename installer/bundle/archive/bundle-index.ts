import { z } from 'zod';
import type { Entry } from '../../../core/oci-content.ts';
import type { LockFile } from '../../../pxe/index.ts';
import { descriptorSchema } from '../content.ts';
import { type Architectures, indexType } from '../manifests.ts';

/** What a bundle records besides its entries. */
export interface BundleFacts {
  readonly architectures: Architectures;
  /** The digests that it leaves to its base. */
  readonly omitted: readonly string[];
  /** The names of the entries that the rack pulls by digest. */
  readonly pulledByDigest: readonly string[];
  /** The pins of its content, and the images of its Talos releases. */
  readonly lock: LockFile;
}

const nameKey = 'org.opencontainers.image.ref.name';
const factsKey = 'dev.rackwright.bundle.v1';

export const signatureMember = 'index.json.sig';

const sha256 = descriptorSchema.shape.digest;

const factsSchema = z.object({
  architectures: z.array(z.string()).optional(),
  omitted: z.array(sha256).default([]),
  pulledByDigest: z.array(z.string()).default([]),
  lock: z
    .object({
      assets: z
        .record(
          z.string(),
          z.object({ sha256: z.string().regex(/^[0-9a-f]{64}$/), sizeBytes: z.int().positive(), from: z.string() }),
        )
        .default({}),
      digests: z.record(z.string(), sha256).default({}),
      talosImages: z.record(z.string(), z.record(z.string(), z.string())).default({}),
    })
    .prefault({}),
});

const annotations = z.record(z.string(), z.string()).default({});
const indexSchema = z.object({ manifests: z.array(descriptorSchema.extend({ annotations })), annotations });

/** Encodes `index.json`. Every digest in the bundle follows from it, so a signature of it covers everything. */
export function encodeIndex(entries: readonly Entry[], facts: BundleFacts): Buffer {
  const manifests = entries.map(({ name, root }) => ({
    ...root,
    annotations: { [nameKey]: name, 'io.containerd.image.name': name },
  }));
  const index = {
    schemaVersion: 2,
    mediaType: indexType,
    manifests,
    annotations: { [factsKey]: JSON.stringify(facts) },
  };
  return Buffer.from(JSON.stringify(index));
}

/** Parses the `index.json` of a bundle or of any other OCI layout. Throws if it is invalid. */
export function parseIndex(bytes: Buffer) {
  const index = indexSchema.parse(JSON.parse(bytes.toString()));
  const { architectures, ...rest } = factsSchema.parse(JSON.parse(index.annotations[factsKey] ?? '{}'));
  const facts: BundleFacts = { architectures, ...rest };
  return { facts, roots: index.manifests.map(({ annotations: own, ...root }) => ({ name: own[nameKey] ?? '', root })) };
}
