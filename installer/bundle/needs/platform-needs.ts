import { type Artifact, type KubeObject, pinsOf, platformArtifacts, platformLayers } from '../../../cluster/index.ts';
import { ownRegistry } from '../../../core/rack-spec/air-gap.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { bundledPlatformSource, fluxSourceRepository } from '../../../rack/file/with-air-gap.ts';
import { imageNeed, type Need, type Origin } from './need.ts';

/** Lists what Flux, the platform and its services pull. `spec` has its upstream sources. */
export function platformNeeds(spec: RackSpec, flux: readonly KubeObject[]): Need[] {
  const { platform, nodeAgent } = spec;
  const bundled = platformArtifacts(
    { ...spec, platform: platform && { ...platform, source: bundledPlatformSource(ownRegistry) } },
    flux,
  );
  const names = new Map(
    bundled.map(({ reference, from }) => [reference, from.replace(/^\w+:\/\//, '').replaceAll('+', '_')]),
  );
  const pins = pinsOf(spec);
  const needOf = (artifact: Artifact): Need => {
    const { kind, reference, from, component, digest, isFetchedByDigest } = artifact;
    if (kind === 'image') {
      const pinned = isFetchedByDigest ? digest : pins.get(from);
      return imageNeed(pinned === undefined ? reference : `${reference}@${pinned}`, component, digest);
    }
    const origin = originOf(artifact, platform?.source?.insecure === true);
    const released = origin.type === 'registry' || !digest?.startsWith('sha256:') ? undefined : digest;
    const name = names.get(reference) ?? '';
    return {
      kind,
      name: kind === 'manifest' ? `${name}:latest` : name,
      reference: from,
      digest: pins.get(from) ?? released,
      component,
      origin,
    };
  };
  return [
    ...(nodeAgent === undefined
      ? []
      : [{ ...imageNeed(nodeAgent, 'node-agent'), origin: { type: 'node-agent' } } as const]),
    ...platformArtifacts(spec, flux).map(needOf),
    ...sourceNeeds(spec),
  ];
}

function originOf({ kind, reference, from, digest, folder, files = {} }: Artifact, isMirrorInsecure: boolean): Origin {
  const [isMirrored, commit] = [from !== reference, /^sha1:(.*)/.exec(digest ?? '')?.[1]];
  if (from.startsWith('oci://'))
    return {
      type: 'registry',
      insecure: isMirrored && isMirrorInsecure,
      packed: commit === undefined ? digest : undefined,
    };
  if (kind === 'provider') return { type: 'provider', files };
  if (kind === 'chart')
    return folder === undefined ? { type: 'helm-repository' } : { type: 'git-chart', folder, commit };
  return { type: from.includes('?ref=') ? 'kustomize' : 'url' };
}

/** Flux's own source, if it is an artifact that the rack file does not generate. */
function sourceNeeds(spec: RackSpec): Need[] {
  const source = spec.flux?.source;
  if (source?.kind !== 'OCIRepository' || source.served || platformLayers(spec).length > 0) return [];
  const { url, tag, insecure } = source;
  const name = `${ownRegistry}/${fluxSourceRepository}:${tag}`;
  return [
    { kind: 'source', name, reference: `${url}:${tag}`, component: 'flux', origin: { type: 'registry', insecure } },
  ];
}
