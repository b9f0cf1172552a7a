import { parseAllDocuments } from 'yaml';
import { catalog } from '../../cluster/catalog/catalog.ts';
import { platformFacts } from '../../cluster/catalog/platform-facts.ts';
import type { TreeFile } from '../../cluster/index.ts';
import type { KubeObject } from '../../cluster/kube/kube-object.ts';
import { renderServiceInstance } from '../../cluster/services/render-service.ts';
import { offeredCharts, serviceKinds } from '../../cluster/services/service-kinds.ts';
import { renderTenant } from '../../cluster/tenants/render-tenant.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/** The longest names that are allowed. */
const outer = 'a'.repeat(11);
const tenant = `${outer}-${'b'.repeat(12)}`;
const name = `c${'-'.repeat(18)}d`;

/** For racks whose services need an external address. */
export const serviceAddresses = ['10.0.0.200-10.0.0.220'];

/** The required values of each service kind. */
export const requiredServiceValues = new Map([
  [
    'vm',
    new Map([
      ['disk', name],
      ['key', 'ssh-ed25519 AAAAC3Nz user@host'],
    ]),
  ],
  [
    'gateway',
    new Map([
      ['host', 'shop.example.org'],
      ['service', 'web'],
    ]),
  ],
  ['vpn', new Map([['host', 'vpn.example.org']])],
  ['http-cache', new Map([['origin', 'https://www.example.org']])],
  ['balancer', new Map([['targets', '203.0.113.7:443,web:8443']])],
]);

/**
 * The objects that Flux reads for a nested tenant with one service of every kind, all with the longest allowed names.
 */
export const allServiceObjects = (spec: RackSpec): readonly KubeObject[] => objectsIn(allServiceFiles(spec));

export const objectsIn = (files: readonly TreeFile[]): readonly KubeObject[] =>
  files
    .filter(({ path }) => !path.endsWith('/kustomization.yaml'))
    .flatMap(({ text }) => parseAllDocuments(text).map((one) => one.toJS() as KubeObject));

/** The objects in the templates of all charts. Only their kinds are meaningful before Helm renders them. */
export function allTemplateObjects(spec: RackSpec): readonly KubeObject[] {
  const facts = platformFacts(spec, catalog);
  return offeredCharts(facts).flatMap((chart) => chart.objects({ name, namespace: 'tenant-a', values: {}, facts }));
}

function allServiceFiles(spec: RackSpec): readonly TreeFile[] {
  const space = { cpu: '8', memory: '32Gi', storage: '1Ti' };
  const instances = [
    renderTenant({ name: outer, ...space }, spec),
    renderTenant({ name: 'b'.repeat(12), parent: outer, ...space }, spec),
    ...serviceKinds.map(({ id: kind }) =>
      renderServiceInstance({ kind, name, tenant, values: requiredServiceValues.get(kind) ?? new Map() }, spec),
    ),
  ];
  return instances.flatMap(({ files }) => files);
}
