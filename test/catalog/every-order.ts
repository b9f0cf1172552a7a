import { parseAllDocuments } from 'yaml';
import { catalog } from '../../cluster/catalog/catalog.ts';
import { platformFacts } from '../../cluster/catalog/platform-facts.ts';
import type { TreeFile } from '../../cluster/index.ts';
import type { KubeObject } from '../../cluster/kube/kube-object.ts';
import { orderService } from '../../cluster/services/order-service.ts';
import { offeredCharts, serviceKinds } from '../../cluster/services/service-kinds.ts';
import { orderTenant } from '../../cluster/tenants/order-tenant.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';

/** The longest names that are allowed. */
const outer = 'a'.repeat(11);
const tenant = `${outer}-${'b'.repeat(12)}`;
const name = `c${'-'.repeat(18)}d`;

/** The required values of each service kind. */
export const said = new Map([
  [
    'vm',
    new Map([
      ['disk', name],
      ['key', 'ssh-ed25519 AAAAC3Nz user@host'],
    ]),
  ],
  ['vpn', new Map([['host', 'vpn.example.org']])],
  ['http-cache', new Map([['origin', 'https://www.example.org']])],
  ['balancer', new Map([['targets', '203.0.113.7:443,web:8443']])],
]);

/**
 * The objects that Flux reads for a nested tenant with one service of every kind, all with the longest allowed names.
 */
export const everyOrder = (spec: RackSpec): readonly KubeObject[] => objectsIn(everyOrderFile(spec));

export const objectsIn = (files: readonly TreeFile[]): readonly KubeObject[] =>
  files
    .filter(({ path }) => !path.endsWith('/kustomization.yaml'))
    .flatMap(({ text }) => parseAllDocuments(text).map((one) => one.toJS() as KubeObject));

/** The objects in the templates of all charts. Only their kinds are meaningful before Helm renders them. */
export function everyTemplate(spec: RackSpec): readonly KubeObject[] {
  const facts = platformFacts(spec, catalog);
  return offeredCharts(facts).flatMap((chart) => chart.objects({ name, namespace: 'tenant-a', values: {}, facts }));
}

function everyOrderFile(spec: RackSpec): readonly TreeFile[] {
  const space = { cpu: '8', memory: '32Gi', storage: '1Ti' };
  const orders = [
    orderTenant({ name: outer, ...space }, spec),
    orderTenant({ name: 'b'.repeat(12), parent: outer, ...space }, spec),
    ...serviceKinds.map(({ id: kind }) =>
      orderService({ kind, name, tenant, values: said.get(kind) ?? new Map() }, spec),
    ),
  ];
  return orders.flatMap(({ files }) => files);
}
