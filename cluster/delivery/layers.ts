import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { Component, HelmValues, Manifest, ManifestPatch, ObjectReference } from '../catalog/component.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import type { ReadyRule } from '../catalog/ready-rule.ts';
import { needsOf, selectComponents } from '../catalog/select-components.ts';
import { withPinnedImages } from '../charts/pins.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { chartObjects } from './chart-objects.ts';
import { mergeValues } from './merge-values.ts';

/** A set of objects that is applied and checked as a unit: a component, or the custom resources that depend on it. */
export interface Layer {
  /** The name of its Kustomization. */
  readonly id: string;
  readonly component: Component;
  readonly objects: readonly KubeObject[];
  readonly manifest?: Manifest;
  /** Patches for that manifest. */
  readonly patches?: readonly ManifestPatch[];
  /** Ids of the layers that must be ready first. */
  readonly needs: readonly string[];
  readonly ready: readonly ReadyRule[];
  readonly watches: readonly ObjectReference[];
}

/** Lists the platform layers of a rack file in dependency order. */
export function platformLayers(spec: RackSpec): readonly Layer[] {
  const { components } = selectComponents(spec.platform, spec.cluster.cni);
  const facts = platformFacts(spec, components);
  const configs = new Map(components.map((one) => [one.id, withPinnedImages(one.config?.(facts) ?? [], facts.pins)]));
  /** The last layer of a component. The component is ready when this layer is. */
  const lastOf = (id: string) => ((configs.get(id) ?? []).length > 0 ? `${id}-config` : id);
  return components.flatMap((component): Layer[] => {
    const { id, chart, manifest, ready = [], watches = [] } = component;
    const values = mergeValues(component.values?.(facts) ?? {}, operatorValues(spec, id));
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

/**
 * Keeps the layers that become ready without any volume. Pools are created only on request, so the others may have to
 * wait.
 */
export function layersWithoutVolumes(layers: readonly Layer[]): readonly Layer[] {
  const behind = new Set(['storage']);
  for (const { id, needs } of layers) if (needs.some((need) => behind.has(need))) behind.add(id);
  return layers.filter(({ id }) => !behind.has(id));
}

/** The operator's Helm values for a component. */
export function operatorValues({ platform }: RackSpec, id: string): HelmValues {
  const own = platform?.values[id] ?? {};
  if (typeof own === 'string') throw new Error(`the values ${own} were not loaded`);
  return own;
}

/** Creates the namespace explicitly. Helm would omit the Pod Security label, and Talos would then reject the pods. */
function namespaceOf({ namespace, chart, manifest }: Component): KubeObject[] {
  if (namespace === undefined || namespace.name === 'kube-system') return [];
  // A manifest includes its own namespace.
  if (manifest !== undefined && chart === undefined) return [];
  return [{ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace.name, ...namespaceMetadata(namespace) } }];
}

/** The labels and annotations of a platform namespace, whether it comes from here or from a manifest. */
export const namespaceMetadata = ({ privileged }: NonNullable<Component['namespace']>) => ({
  ...(privileged ? { labels: { 'pod-security.kubernetes.io/enforce': 'privileged' } } : {}),
  // Pruning a namespace would delete everything in it, including objects that others created.
  annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' },
});
