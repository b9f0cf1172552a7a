import { createHash } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { tarOf } from '../../pxe/index.ts';

/** File contents by path. */
export type ArtifactFiles = ReadonlyMap<string, Uint8Array>;

export interface ArtifactPart {
  readonly mediaType: string;
  readonly digest: string;
  readonly bytes: Uint8Array<ArrayBuffer>;
}

/** Files packaged as the OCI artifact that Flux pulls from a registry. */
export interface OciArtifact {
  readonly paths: readonly string[];
  readonly manifest: ArtifactPart;
  /** Lists the paths, so that the next push can tell which files it would remove. */
  readonly config: ArtifactPart;
  readonly layer: ArtifactPart;
}

/** Builds a reproducible artifact: it contains no timestamp or author, so equal files give an equal digest. */
export async function encodeArtifact(files: ArtifactFiles): Promise<OciArtifact> {
  const sorted = [...files].toSorted(([one], [other]) => (one < other ? -1 : 1));
  const paths = sorted.map(([path]) => path);
  const layer = partOf('application/vnd.cncf.flux.content.v1.tar+gzip', gzipSync(await tarOf(sorted)));
  const config = partOf('application/vnd.cncf.flux.config.v1+json', Buffer.from(JSON.stringify({ paths })));
  const mediaType = 'application/vnd.oci.image.manifest.v1+json';
  const manifest = { schemaVersion: 2, mediaType, config: describe(config), layers: [describe(layer)] };
  return { paths, manifest: partOf(mediaType, Buffer.from(JSON.stringify(manifest))), config, layer };
}

export const digestOf = (bytes: Uint8Array): string => `sha256:${createHash('sha256').update(bytes).digest('hex')}`;

const partOf = (mediaType: string, bytes: ArtifactPart['bytes']) => ({ mediaType, digest: digestOf(bytes), bytes });

const describe = ({ mediaType, digest, bytes }: ArtifactPart) => ({ mediaType, digest, size: bytes.length });
