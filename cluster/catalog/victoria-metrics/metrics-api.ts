/** The API of the VictoriaMetrics operator. */
export const metricsApi = 'operator.victoriametrics.com/v1beta1';

export const vmagentImage = 'victoriametrics/vmagent:v1.148.0';

/** The URL for reading and writing metrics. */
export const metricsUrl = (dnsDomain: string): string =>
  `http://vmsingle-platform.victoria-metrics.svc.${dnsDomain}:8428`;

/** A relabeling rule that sets the `job` label, by which rules and dashboards select their series. */
export const asJob = (replacement: string) => ({ targetLabel: 'job', replacement });

export const serviceAccountToken = '/var/run/secrets/kubernetes.io/serviceaccount/token';
