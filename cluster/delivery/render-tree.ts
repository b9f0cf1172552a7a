import { stringify } from 'yaml';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { Component } from '../catalog/component.ts';
import { pinnedImages, pinsOf } from '../charts/pins.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { chartsFolder, serviceChartSource, serviceCharts } from '../services/chart/service-charts.ts';
import { layerKustomization } from './layer-kustomization.ts';
import { type Layer, namespaceMetadata, platformLayers } from './layers.ts';
import { manifestName } from './platform-artifacts.ts';
import { fluxSourcePaths, listOfResources, type TreeFile, treeFile } from './tree-file.ts';

const remarks = ['Made by `rackwright platform render`, which writes it anew: change the rack file instead.'];

/**
 * Renders the platform as files for the Flux repository: a Kustomization and a folder of objects per layer, plus the
 * service charts. The output is deterministic, and empty without a platform.
 */
export function renderTree(spec: RackSpec): readonly TreeFile[] {
  const layers = platformLayers(spec);
  if (layers.length === 0) return [];
  const charts = serviceCharts(spec);
  const sources = charts.map((chart) => serviceChartSource(chart, spec));
  return [
    treeFile('platform/kustomization.yaml', remarks, [
      listOfResources(['layers.yaml', ...(charts.length === 0 ? [] : ['charts.yaml'])]),
    ]),
    treeFile(
      'platform/layers.yaml',
      remarks,
      layers.map((layer) => kustomizationOf(layer, spec)),
    ),
    ...layers.flatMap((layer) => layerFiles(layer, spec)),
    ...(charts.length === 0 ? [] : [treeFile('platform/charts.yaml', remarks, sources)]),
    ...charts.flatMap(({ files }) => files).map(({ path, text }) => ({ path: `${chartsFolder}/${path}`, text })),
  ];
}

/** The Kustomization that applies a layer from its folder in the tree. */
export function kustomizationOf(layer: Layer, spec: RackSpec): KubeObject {
  const { kind, pathOf } = fluxSourcePaths(spec);
  return layerKustomization(layer, pathOf(`platform/${layer.id}`), kind);
}

function layerFiles({ id, component, objects, manifest, patches = [] }: Layer, spec: RackSpec): TreeFile[] {
  const mirror = spec.platform?.source?.manifests;
  const resources = [
    ...(objects.length === 0 ? [] : ['objects.yaml']),
    ...(manifest === undefined ? [] : [mirror === undefined ? manifest.url : `${mirror}/${manifestName(component)}`]),
  ];
  const renamed = manifest?.changes?.images ?? [];
  const images = manifest === undefined ? [] : [...renamed, ...pinnedImages(component.images, pinsOf(spec))];
  const ownPatches = manifest === undefined || component.namespace === undefined ? [] : [patchOf(component.namespace)];
  const all = [...patches, ...(component.chart === undefined ? ownPatches : [])];
  return [
    treeFile(`platform/${id}/kustomization.yaml`, remarks, [
      {
        ...listOfResources(resources),
        ...(images.length === 0 ? {} : { images }),
        ...(all.length === 0 ? {} : { patches: all }),
      },
    ]),
    ...(objects.length === 0 ? [] : [treeFile(`platform/${id}/objects.yaml`, remarks, objects)]),
  ];
}

/** Gives a manifest's namespace the same labels and annotations as any other platform namespace. */
const patchOf = (namespace: NonNullable<Component['namespace']>) => ({
  target: { kind: 'Namespace' },
  patch: stringify({
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace.name, ...namespaceMetadata(namespace) },
  }),
});
