import { digText, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import { minutes } from '../../core/values/millis.ts';

export const sourceChanged = defineFault<{ wanted: string; object: string }>('installer/flux-source-changed', {
  kind: 'operator',
  exitCode: 3,
  title: ({ wanted, object }) => `${object} in the cluster does not point at ${wanted} as the rack file says`,
  state: () => 'Flux was handed the cluster before, and goes on as it is; nothing was changed.',
  remedy: () => 'Change it where Flux gets it from, or put the old value back into flux.source of the rack file.',
});

/** What Flux follows, and what applies it. */
export interface FluxPointer {
  readonly source: KubeObject;
  readonly kustomization: KubeObject;
}

const mark = 'rackwright.dev/provisional';

/** The Kustomization from the day on which we serve its source until it was moved: ours to point elsewhere, and it removes nothing. */
export const provisional = (kustomization: KubeObject): KubeObject => ({
  ...kustomization,
  metadata: { ...kustomization.metadata, annotations: { [mark]: 'true' } },
  spec: { ...(kustomization['spec'] as object), prune: false },
});

export const isProvisional = (there: KubeObject | undefined): boolean => there?.metadata.annotations?.[mark] === 'true';

export const urlOf = (source: KubeObject): string => digText(source, 'spec', 'url') ?? '';

/** What the cluster has under the name of an object. */
export const readAs = ({ apiVersion, kind, metadata }: KubeObject, client: KubeClient, signal: AbortSignal) =>
  client.get(apiVersion, kind, metadata.name, metadata.namespace, signal);

/** It is one step of the journal, whoever serves the source. */
export const handOffStep = (source: KubeObject) => ({
  id: 'flux/hand-off',
  title: `Flux follows ${urlOf(source)}`,
  after: ['flux/controllers'],
  timeout: minutes(15),
});
