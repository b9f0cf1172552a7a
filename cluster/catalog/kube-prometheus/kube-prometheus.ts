import type { Component } from '../component.ts';

const off = { enabled: false };

export const kubePrometheusNamespace = 'kube-prometheus';

/** The chart with all of its workloads and scrapes turned off. VictoriaMetrics evaluates its rules. */
export const kubePrometheus: Component = {
  id: 'kube-prometheus',
  title: 'kube-prometheus',
  purpose: 'alert rules and dashboards for Kubernetes, and the Prometheus CRDs',
  license: 'Apache-2.0',
  note: 'It runs no pods.',
  kubernetes: { min: '1.25' },
  chart: {
    repository: 'https://prometheus-community.github.io/helm-charts',
    name: 'kube-prometheus-stack',
    version: '88.5.3',
  },
  namespace: { name: kubePrometheusNamespace },
  values: ({ monitoring }) => ({
    fullnameOverride: 'kube-prometheus',
    prometheusOperator: off,
    prometheus: off,
    alertmanager: off,
    kubeStateMetrics: off,
    kubernetesServiceMonitors: off,
    kubeProxy: off,
    kubeEtcd: { enabled: monitoring.etcd === true },
    nodeExporter: { ...off, forceDeployDashboards: true },
    grafana: { ...off, forceDeployDashboards: true },
    defaultRules: {
      // These watch programs that do not run here.
      rules: {
        alertmanager: false,
        configReloaders: false,
        prometheus: false,
        prometheusOperator: false,
        windows: false,
      },
    },
  }),
  needs: ['network'],
  images: [],
};
