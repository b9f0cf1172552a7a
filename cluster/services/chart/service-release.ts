import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { referenceTo } from '../../delivery/read-objects.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { ServiceChart, ServiceOrder } from '../service-kind.ts';
import { typedValue } from '../values/value-schema.ts';
import { serviceChartRef } from './service-charts.ts';

/** Helm would look once and never again, so it is the Kustomization that waits. Nothing is uninstalled after a failure. */
const action = { disableWait: true, strategy: { name: 'RetryOnFailure', retryInterval: '1m' } };

/** The release of a chart of ours, and how one knows that it is ready. Every value is written out: no later standard changes what runs. */
export function serviceRelease(chart: ServiceChart, order: ServiceOrder, spec: RackSpec) {
  const { name, namespace, facts } = order;
  const values = Object.entries(chart.values).map(
    ([key, { schema }]) => [key, typedValue(order.values[key] ?? '', schema(facts))] as const,
  );
  const release: KubeObject = {
    apiVersion: 'helm.toolkit.fluxcd.io/v2',
    kind: 'HelmRelease',
    metadata: { name, namespace },
    spec: {
      values: Object.fromEntries(values),
      chartRef: serviceChartRef(chart.id, spec),
      interval: '10m',
      install: action,
      upgrade: action,
      driftDetection: { mode: 'enabled' },
    },
  };
  // An order is written once: it names nothing that is another with a mirror, or with other values.
  const made = chart
    .objects(order)
    .filter(({ apiVersion, metadata }) => !apiVersion.startsWith('source.toolkit.') && !metadata.name.includes('{{'));
  return {
    objects: [release],
    ready: chart.ready ?? [],
    watches: [...made.map(referenceTo), ...(chart.watches?.(order) ?? [])],
  };
}
