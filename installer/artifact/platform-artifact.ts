import { posix } from 'node:path';
import { renderTree } from '../../cluster/index.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type ArtifactFiles, encodeArtifact, type OciArtifact } from './encode-artifact.ts';

/** The platform of a rack file and the operator's `own` files beside it, in the folder that `flux.source.path` names. */
export function platformArtifact(spec: RackSpec, own: ArtifactFiles = new Map()): OciArtifact {
  const rendered = renderTree(spec).map(({ path, text }) => [path, Buffer.from(text)] as const);
  // What was rendered on another day does not go along.
  const others = [...own].filter(([path]) => !path.startsWith('platform/'));
  const inSource = (path: string) => posix.join('/', spec.flux.source?.path ?? '', path).slice(1);
  return encodeArtifact(new Map([...others, ...rendered].map(([path, bytes]) => [inSource(path), bytes])));
}
