import { digText, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { minutes } from '../../core/values/millis.ts';

export const sourceChanged = defineFault<{ wanted: string; object: string }>('installer/flux-source-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ wanted, object }) => `${object} in the cluster does not point at ${wanted}, which the rack file specifies`,
  state: () => 'The cluster was already handed off to Flux, which keeps running. Nothing was changed.',
  remedy: () =>
    'Change the source in the repository that Flux reconciles, or restore the previous flux.source in the rack file.',
});

/** The Flux source and the Kustomization that applies it. */
export interface FluxPointer {
  readonly source: KubeObject;
  readonly kustomization: KubeObject;
}

const mark = 'rackwright.dev/provisional';

/**
 * Marks the Kustomization as provisional, from when Rackwright serves its source until it is moved to a permanent one.
 * Rackwright may repoint it, and it does not prune.
 */
export const provisional = (kustomization: KubeObject): KubeObject => ({
  ...kustomization,
  metadata: { ...kustomization.metadata, annotations: { [mark]: 'true' } },
  spec: { ...(kustomization['spec'] as object), prune: false },
});

export const isProvisional = (there: KubeObject | undefined): boolean => there?.metadata.annotations?.[mark] === 'true';

export const urlOf = (source: KubeObject): string => digText(source, 'spec', 'url') ?? '';

/** Reads the live object with the same kind, name and namespace. */
export const readLive = ({ apiVersion, kind, metadata }: KubeObject, client: KubeClient, signal: AbortSignal) =>
  client.get(apiVersion, kind, metadata.name, metadata.namespace, signal);

/** The common fields of the hand-off step, which has one id in the journal whatever serves the source. */
export const handOffStep = (source: KubeObject) => ({
  id: 'flux/hand-off',
  title: `Hand off to Flux with the source ${urlOf(source)}`,
  after: ['flux/controllers'],
  timeout: minutes(15),
});
