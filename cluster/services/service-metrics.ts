import { scrapeLabel } from '../catalog/monitoring/scrape-targets.ts';
import type { PlatformFacts } from '../catalog/platform-facts.ts';
import { fieldsInBlock, itemInBlock } from './chart/template-text.ts';
import { podResources } from './pod-resources.ts';
import { ifEnabled, switchRule } from './values/switch-rule.ts';
import type { ValueRule } from './values/value-rule.ts';

/** For a service that needs an exporter. Turning it on restarts the service, so it is not done for existing ones. */
export const metricsRule: ValueRule = switchRule('enabled');

export const exporterResources = podResources({ cpu: '10m', memory: '64Mi' });

/** Fields that turn on an exporter. They are left out if nothing would scrape it. */
export const withMetrics = ({ has }: PlatformFacts, fields: object): object =>
  has('monitoring') ? fieldsInBlock(ifEnabled('metrics'), fields) : {};

/** The label that gets a pod of our own charts scraped, on its port `metrics`. */
export const scrapedPod: object = fieldsInBlock(ifEnabled('metrics'), { [scrapeLabel]: 'enabled' });

/** A sidecar that serves the metrics of its pod. */
export interface Exporter {
  readonly image: string;
  readonly command?: readonly string[];
  readonly args: readonly string[];
  readonly port: number;
}

/** Items for the `containers` of a pod. They are left out if nothing would scrape them. */
export function exporterSidecar({ has }: PlatformFacts, { port, ...container }: Exporter): readonly object[] {
  const ports = [{ name: 'metrics', containerPort: port }];
  return has('monitoring')
    ? itemInBlock(ifEnabled('metrics'), { name: 'exporter', ...container, ports, resources: exporterResources })
    : [];
}
