import type { PlatformFacts } from '../catalog/platform-facts.ts';
import { fieldsInBlock } from './chart/template-text.ts';
import { podResources } from './pod-resources.ts';
import { ifEnabled, switchRule } from './values/switch-rule.ts';
import type { ValueRule } from './values/value-rule.ts';

/** For a service that needs an exporter. Turning it on restarts the service, so it is not done for existing ones. */
export const metricsRule: ValueRule = switchRule('enabled');

export const exporterResources = podResources({ cpu: '10m', memory: '64Mi' });

/** Fields that turn on an exporter. They are left out if nothing would scrape it. */
export const withMetrics = ({ has }: PlatformFacts, fields: object): object =>
  has('monitoring') ? fieldsInBlock(ifEnabled('metrics'), fields) : {};
