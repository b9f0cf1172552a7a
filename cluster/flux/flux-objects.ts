import type { FluxSource } from '../../core/rack-spec/rack-spec.ts';
import { digText, type KubeObject } from '../kube/kube-object.ts';

/** The name and namespace that `flux bootstrap` uses, so that the flux CLI and familiar commands work. */
export const fluxNamespace = 'flux-system';
const metadata = { name: 'flux-system', namespace: fluxNamespace } as const;

/**
 * The cluster's Flux source and root Kustomization, with the names and intervals of `flux bootstrap`. A failed
 * Kustomization is retried after a minute instead of at the next interval.
 */
export function fluxObjects(source: FluxSource): { source: KubeObject; kustomization: KubeObject } {
  return {
    source: {
      apiVersion: 'source.toolkit.fluxcd.io/v1',
      kind: source.kind,
      metadata,
      spec: {
        interval: '1m0s',
        url: source.url,
        ref: source.kind === 'OCIRepository' ? { tag: source.tag } : { branch: source.branch },
        ...(source.kind === 'OCIRepository' && source.insecure ? { insecure: true } : {}),
        ...(source.kind === 'OCIRepository' && source.caSecret !== undefined
          ? { certSecretRef: { name: source.caSecret } }
          : {}),
        ...(source.secret === undefined ? {} : { secretRef: { name: source.secret } }),
      },
    },
    kustomization: {
      apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
      kind: 'Kustomization',
      metadata,
      spec: {
        interval: '10m0s',
        retryInterval: '1m0s',
        path: fluxPath(source.path),
        prune: true,
        sourceRef: { kind: source.kind, name: metadata.name },
      },
    },
  };
}

/** Formats a folder as a Kustomization path, with a leading `./`. */
export const fluxPath = (path: string): string => `./${path.replace(/^(\.?\/+|\.$)/, '')}`;

/** The revision that a source has fetched or a Kustomization has applied, in Flux's format: `main@sha1:…`. */
export const revisionOf = (object: KubeObject): string | undefined =>
  digText(object, 'status', 'artifact', 'revision') ?? digText(object, 'status', 'lastAppliedRevision');
