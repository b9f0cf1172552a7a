import type { Component } from '../catalog/component.ts';
import { celOf } from '../catalog/ready-rule.ts';
import { fluxNamespace } from '../flux/flux-objects.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import type { Layer } from './layers.ts';
import { referenceTo } from './read-objects.ts';

/** What Flux needs to know about a layer, or any other set of objects that is applied and checked as a unit. */
export interface ApplyUnit extends Pick<Layer, 'id' | 'objects' | 'needs' | 'ready' | 'watches' | 'manifest'> {
  readonly component: Pick<Component, 'minutes' | 'isRetained'>;
}

/** The Kustomization that applies a layer from `path` in the cluster's Flux source. */
export function layerKustomization(
  layer: ApplyUnit,
  path: string,
  sourceKind: string,
  partOf = 'platform',
): KubeObject {
  const { id, component, objects, needs, ready, watches, manifest } = layer;
  return {
    apiVersion: 'kustomize.toolkit.fluxcd.io/v1',
    kind: 'Kustomization',
    metadata: {
      name: id,
      namespace: fluxNamespace,
      labels: { 'app.kubernetes.io/part-of': partOf },
      // Nothing else in the cluster records which version of the manifest was applied.
      ...(manifest === undefined ? {} : { annotations: { 'rackwright.dev/manifest': manifest.version } }),
    },
    spec: {
      interval: '10m',
      retryInterval: '1m',
      timeout: `${component.minutes ?? 10}m`,
      path,
      sourceRef: { kind: sourceKind, name: fluxNamespace },
      prune: true,
      ...(component.isRetained ? { deletionPolicy: 'Orphan' } : {}),
      ...(needs.length === 0 ? {} : { dependsOn: needs.map((name) => ({ name })) }),
      // Flux waits either for everything that it applied or for an explicit list, not both.
      ...(watches.length === 0
        ? { wait: true }
        : { healthChecks: [...objects.map(referenceTo), ...watches.map((one) => ({ ...one }))] }),
      ...(ready.length === 0
        ? {}
        : {
            healthCheckExprs: ready.map((rule) => ({
              apiVersion: rule.apiVersion,
              kind: rule.kind,
              current: celOf(rule),
            })),
          }),
    },
  };
}
