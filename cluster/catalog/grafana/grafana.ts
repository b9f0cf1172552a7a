import type { KubeObject } from '../../kube/kube-object.ts';
import type { Component } from '../component.ts';
import { logsUrl } from '../loki/loki.ts';
import type { PlatformFacts } from '../platform-facts.ts';
import { metricsUrl } from '../victoria-metrics/metrics-api.ts';
import { oncallContainers, oncallProvisioning, oncallSettings, oncallVolume } from './oncall-plugin.ts';

export const grafanaApi = 'grafana.integreatly.org/v1beta1';
const namespace = 'grafana';
const labels = { dashboards: 'platform' };
export const instanceSelector = { matchLabels: labels };

const version = '12.4.9';
const image = `docker.io/grafana/grafana:${version}`;

/** A data source of the given Grafana type. */
const datasource = (type: string, url: string): KubeObject => ({
  apiVersion: grafanaApi,
  kind: 'GrafanaDatasource',
  metadata: { name: type, namespace },
  spec: { instanceSelector, datasource: { name: type, type, url, access: 'proxy', isDefault: type === 'prometheus' } },
});

/** By default Grafana downloads plugins and news, and reports its usage. */
const offline = {
  analytics: { reporting_enabled: 'false', check_for_updates: 'false', check_for_plugin_updates: 'false' },
  plugins: { preinstall_disabled: 'true', public_key_retrieval_disabled: 'true' },
  news: { news_feed_enabled: 'false' },
};

const claim = { spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '2Gi' } } } };
/** Stores users and dashboards. The operator names the claim, but does not mount it. */
const dataVolume = { name: 'grafana-data', persistentVolumeClaim: { claimName: 'grafana-pvc' } };

function grafanaSpec(facts: PlatformFacts): object {
  // Both data sources wait for storage. Without them, Grafana must be able to start before any pool exists.
  const hasVolume = facts.has('victoria-metrics') || facts.has('loki');
  const hasPlugin = facts.has('oncall');
  const volumes = [...(hasVolume ? [dataVolume] : []), ...(hasPlugin ? [oncallVolume] : [])];
  const pod = { securityContext: { fsGroup: 10_001 }, volumes, ...(hasPlugin ? oncallContainers(image, facts) : {}) };
  return {
    version,
    config: { ...offline, ...(hasPlugin ? oncallSettings : {}) },
    ...(hasVolume ? { persistentVolumeClaim: claim } : {}),
    // Only one node can mount the volume.
    ...(volumes.length === 0
      ? {}
      : { deployment: { spec: { strategy: { type: 'Recreate' }, template: { spec: pod } } } }),
  };
}

export const grafana: Component = {
  id: 'grafana',
  title: 'Grafana',
  purpose: 'dashboards, managed as custom resources',
  license: 'AGPL-3.0-only',
  endOfLife: '2027-05-24',
  note: 'The `admin` password is in the Secret grafana-admin-credentials.',
  chart: { repository: 'oci://ghcr.io/grafana/helm-charts', name: 'grafana-operator', version: '5.24.0' },
  namespace: { name: namespace },
  config: (facts) => [
    {
      apiVersion: grafanaApi,
      kind: 'Grafana',
      metadata: { name: 'grafana', namespace, labels },
      spec: grafanaSpec(facts),
    },
    ...(facts.has('oncall') ? [oncallProvisioning(namespace, facts)] : []),
    ...(facts.has('victoria-metrics') ? [datasource('prometheus', metricsUrl(facts.dnsDomain))] : []),
    ...(facts.has('loki') ? [datasource('loki', logsUrl(facts.dnsDomain))] : []),
  ],
  ready: [{ apiVersion: grafanaApi, kind: 'Grafana', field: 'status.stageStatus', is: 'success' }],
  needs: ['network'],
  after: ['victoria-metrics', 'loki'],
  images: ['ghcr.io/grafana/grafana-operator:v5.24.0', image],
};
