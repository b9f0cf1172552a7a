import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { platformFacts } from '../../catalog/platform-facts.ts';
import { selectComponents } from '../../catalog/select-components.ts';
import { inSource } from '../../delivery/tree-file.ts';
import { fluxNamespace, fluxObjects } from '../../flux/flux-objects.ts';
import { servedAt } from '../../flux/served-at.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import { offeredCharts } from '../service-kinds.ts';
import { type OwnChart, ownChart } from './own-chart.ts';

export const chartsFolder = 'platform/charts';

/** The charts of all that can be ordered on a rack. There are none where Flux has no source that orders could lie in. */
export function serviceCharts(spec: RackSpec): readonly OwnChart[] {
  if (spec.flux.source === undefined || servedAt(spec.flux.source) !== undefined) return [];
  const facts = platformFacts(spec, selectComponents(spec.platform, spec.cluster.cni).components);
  return offeredCharts(facts).map((chart) => ownChart(chart, facts));
}

/** How a release names one of them. */
export const serviceChartRef = (name: string, { flux }: RackSpec) => ({
  kind: flux.source?.kind === 'OCIRepository' ? 'OCIRepository' : 'HelmChart',
  name: `service-${name}`,
  namespace: fluxNamespace,
});

/** What fetches it. Flux takes a chart from a folder of git, but from none of an artifact: in a registry it has a tag of its own. */
export function serviceChartSource({ name, version }: OwnChart, spec: RackSpec): KubeObject {
  const { kind, ...named } = serviceChartRef(name, spec);
  const { source } = spec.flux;
  const from =
    source?.kind === 'OCIRepository'
      ? {
          ...(fluxObjects(source).source['spec'] as object),
          ref: { tag: version },
          layerSelector: { operation: 'copy' },
        }
      : {
          chart: inSource(spec).pathOf(`${chartsFolder}/${name}`),
          sourceRef: { kind: 'GitRepository', name: fluxNamespace },
        };
  return {
    apiVersion: 'source.toolkit.fluxcd.io/v1',
    kind,
    // So that `platform diff` sees a chart that has changed.
    metadata: { ...named, annotations: { 'rackwright.dev/chart': version } },
    spec: { ...from, interval: '1h' },
  };
}
