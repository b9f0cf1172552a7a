import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { platformFacts } from '../../catalog/platform-facts.ts';
import { selectComponents } from '../../catalog/select-components.ts';
import { fluxSourcePaths } from '../../delivery/tree-file.ts';
import { fluxNamespace, fluxObjects } from '../../flux/flux-objects.ts';
import { servedAt } from '../../flux/served-at.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { offeredCharts } from '../service-kinds.ts';
import { type GeneratedChart, generateChart } from './generate-chart.ts';

export const chartsFolder = 'platform/charts';

/** Generates the charts of all available services. Empty if Flux has no repository to hold the services. */
export function serviceCharts(spec: RackSpec): readonly GeneratedChart[] {
  if (spec.flux?.source === undefined || servedAt(spec.flux.source) !== undefined) return [];
  const facts = platformFacts(spec, selectComponents(spec.platform, spec.cluster.cni).components);
  return offeredCharts(facts).map((chart) => generateChart(chart, facts));
}

/** The `chartRef` of a service chart. */
export const serviceChartRef = (name: string, { flux }: RackSpec) => ({
  kind: flux?.source?.kind === 'OCIRepository' ? 'OCIRepository' : 'HelmChart',
  name: `service-${name}`,
  namespace: fluxNamespace,
});

/**
 * The Flux source of a service chart. Flux can read a chart from a git folder but not from a folder of an OCI artifact,
 * so in a registry each chart has its own tag.
 */
export function serviceChartSource({ name, version }: GeneratedChart, spec: RackSpec): KubeObject {
  const { kind, ...named } = serviceChartRef(name, spec);
  const source = spec.flux?.source;
  const from =
    source?.kind === 'OCIRepository'
      ? {
          ...(fluxObjects(source).source['spec'] as object),
          ref: { tag: version },
          layerSelector: { operation: 'copy' },
        }
      : {
          chart: fluxSourcePaths(spec).pathOf(`${chartsFolder}/${name}`),
          sourceRef: { kind: 'GitRepository', name: fluxNamespace },
        };
  return {
    apiVersion: 'source.toolkit.fluxcd.io/v1',
    kind,
    // Lets `platform diff` detect a changed chart.
    metadata: { ...named, annotations: { 'rackwright.dev/chart': version } },
    spec: { ...from, interval: '1h' },
  };
}
