import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { referenceTo } from '../../delivery/read-objects.ts';
import type { KubeObject } from '../../kube/kube-object.ts';
import type { ServiceChart, ServiceInstance } from '../service-kind.ts';
import { typedValue } from '../values/value-schema.ts';
import { serviceChartRef } from './service-charts.ts';
import { isInBlock } from './template-text.ts';

/** Helm checks readiness only once, so the Kustomization waits instead. A failure never triggers an uninstall. */
const action = { disableWait: true, strategy: { name: 'RetryOnFailure', retryInterval: '1m' } };

/**
 * The HelmRelease of a service and its readiness checks. Every value is written out, so a later change of defaults does
 * not affect it.
 */
export function serviceRelease(chart: ServiceChart, instance: ServiceInstance, spec: RackSpec) {
  const { name, namespace, facts } = instance;
  const values = Object.entries(chart.values).map(
    ([key, { schema }]) => [key, typedValue(instance.values[key] ?? '', schema(facts))] as const,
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
  // The files of a service are written once, so they must not name objects that vary with the mirror or the values.
  const made = chart
    .objects(instance)
    .filter((one) => !isInBlock(one))
    .filter(({ apiVersion, metadata }) => !apiVersion.startsWith('source.toolkit.') && !metadata.name.includes('{{'));
  return {
    objects: [release],
    ready: chart.ready ?? [],
    watches: [...made.map(referenceTo), ...(chart.watches?.(instance) ?? [])],
  };
}
