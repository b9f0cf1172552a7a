import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { Component, HelmValues, Manifest, ManifestPatch, ObjectReference } from '../catalog/component.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import type { ReadyRule } from '../catalog/ready-rule.ts';
import { needsOf, selectComponents } from '../catalog/select-components.ts';
import { withPinnedImages } from '../charts/pins.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { chartObjects } from './chart-objects.ts';
import { mergeValues } from './merge-values.ts';

/** What is applied together and ready together: a component, or the objects that only it makes possible. */
export interface Layer {
  /** The name of its Kustomization. */
  readonly id: string;
  readonly component: Component;
  readonly objects: readonly KubeObject[];
  readonly manifest?: Manifest;
  /** Of that manifest. */
  readonly patches?: readonly ManifestPatch[];
  /** Ids of the layers that are ready before. */
  readonly needs: readonly string[];
  readonly ready: readonly ReadyRule[];
  readonly watches: readonly ObjectReference[];
}

/** The platform of a rack file, layer by layer, each after all that it needs. */
export function platformLayers(spec: RackSpec): readonly Layer[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  const facts = platformFacts(spec, components);
  const configs = new Map(components.map((one) => [one.id, withPinnedImages(one.config?.(facts) ?? [], facts.pins)]));
  /** The last layer of a component: with it, the component is ready. */
  const lastOf = (id: string) => ((configs.get(id) ?? []).length > 0 ? `${id}-config` : id);
  return components.flatMap((component): Layer[] => {
    const { id, chart, manifest, ready = [], watches = [] } = component;
    const values = mergeValues(component.values?.(facts) ?? {}, ownValues(spec, id));
    const first: Layer = {
      id,
      component,
      objects: [
        ...namespaceOf(component),
        ...(chart === undefined ? [] : chartObjects(component, chart, values, facts)),
        ...withPinnedImages(component.objects?.(facts) ?? [], facts.pins),
      ],
      ...(manifest === undefined ? {} : { manifest, patches: manifest.changes?.patches?.(facts) ?? [] }),
      needs: needsOf(component, components).map(lastOf),
      ready,
      watches,
    };
    const config = configs.get(id) ?? [];
    return config.length === 0
      ? [first]
      : [first, { id: `${id}-config`, component, objects: config, needs: [id], ready, watches: [] }];
  });
}

/** Those that are ready without a single volume: no disk becomes a pool for volumes before somebody asks for it. */
export function layersWithoutVolumes(layers: readonly Layer[]): readonly Layer[] {
  const behind = new Set(['storage']);
  for (const { id, needs } of layers) if (needs.some((need) => behind.has(need))) behind.add(id);
  return layers.filter(({ id }) => !behind.has(id));
}

/** What the operator says of the values of a component. */
export function ownValues({ platform }: RackSpec, id: string): HelmValues {
  const own = platform?.values[id] ?? {};
  if (typeof own === 'string') throw new Error(`the values ${own} were not loaded`);
  return own;
}

/** Helm would make a namespace without the label, and Talos would then refuse its pods. */
function namespaceOf({ namespace, chart, manifest }: Component): KubeObject[] {
  if (namespace === undefined || namespace.name === 'kube-system') return [];
  // A manifest brings its own.
  if (manifest !== undefined && chart === undefined) return [];
  return [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace.name, ...namespaceMarks(namespace) } }];
}

/** What a namespace of the platform has to say, whoever brings it. */
export const namespaceMarks = ({ privileged }: NonNullable<Component['namespace']>) => ({
  ...(privileged ? { labels: { 'pod-security.kubernetes.io/enforce': 'privileged' } } : {}),
  // With a namespace everything in it goes, also what others put there.
  annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' },
});
