import { z } from 'zod';
import type { Descriptor, Entry } from '../../core/oci-content.ts';
import { blobsOf, descriptorSchema } from './content.ts';

export const indexType = 'application/vnd.oci.image.index.v1+json';
export const manifestType = 'application/vnd.oci.image.manifest.v1+json';

/** Registries accept no larger manifest (OCI distribution spec, "Pushing Manifests"). */
export const maxManifestBytes = 4 * 1024 * 1024;

export const isManifest = ({ mediaType }: Pick<Descriptor, 'mediaType'>): boolean =>
  /^application\/vnd\.(oci\.image\.(index|manifest)\.v1|docker\.distribution\.manifest\.(list\.)?v2)\+json$/.test(
    mediaType,
  );

const child = descriptorSchema.extend({ platform: z.object({ os: z.string(), architecture: z.string() }).optional() });

const manifestSchema = z.object({
  manifests: z.array(child).default([]),
  config: descriptorSchema.optional(),
  layers: z.array(descriptorSchema).default([]),
});

/** Parses the references in an image manifest or an index. Throws if it is neither. */
export const parseManifest = (bytes: Uint8Array): z.infer<typeof manifestSchema> =>
  manifestSchema.parse(JSON.parse(new TextDecoder().decode(bytes)));

/** The architectures to keep. `undefined` keeps every platform, and attestations too. */
export type Architectures = readonly string[] | undefined;

/** Follows a manifest or an index down to its layers. `read` returns the bytes of a manifest. */
export async function walkEntry(
  name: string,
  { mediaType, digest, size }: Descriptor,
  architectures: Architectures,
  read: (manifest: Descriptor) => Promise<Uint8Array>,
): Promise<Entry> {
  const root = { mediaType, digest, size };
  const { manifests, config, layers } = parseManifest(await read(root));
  // Registries do not hold the base layers of Windows images.
  const blobs = [
    root,
    ...(config ? [config] : []),
    ...layers.filter((one) => !/foreign|nondistributable/.test(one.mediaType)),
  ];
  const lacks: string[] = [];
  for (const { platform, ...manifest } of manifests) {
    const isLinux = platform?.os === 'linux';
    if (
      architectures === undefined ||
      platform === undefined ||
      (isLinux && architectures.includes(platform.architecture))
    )
      blobs.push(...(await walkEntry(name, manifest, architectures, read)).blobs);
    else if (isLinux) lacks.push(platform.architecture);
  }
  return { name, root, blobs: blobsOf([{ blobs }]), lacks: [...new Set(lacks)] };
}
