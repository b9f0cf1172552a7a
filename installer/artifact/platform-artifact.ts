import { posix } from 'node:path';
import { renderTree } from '../../cluster/index.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type ArtifactFiles, encodeArtifact, type OciArtifact } from './encode-artifact.ts';

/** Packages the rack file's platform and the operator's `own` files under the folder that `flux.source.path` names. */
export function platformArtifact(spec: RackSpec, own: ArtifactFiles = new Map()): Promise<OciArtifact> {
  const rendered = renderTree(spec).map(({ path, text }) => [path, Buffer.from(text)] as const);
  // Exclude platform files left by an earlier render.
  const others = [...own].filter(([path]) => !path.startsWith('platform/'));
  const inSource = (path: string) => posix.join('/', spec.flux?.source?.path ?? '', path).slice(1);
  return encodeArtifact(new Map([...others, ...rendered].map(([path, bytes]) => [inSource(path), bytes])));
}
