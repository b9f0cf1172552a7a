import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { selectComponents } from '../catalog/select-components.ts';
import { type Order, orderFiles } from '../delivery/order-files.ts';
import { type OrderProblem, orderUnfit, unless } from '../delivery/order-unfit.ts';
import { readyBefore } from '../delivery/ready-before.ts';
import { isTenantPath, tenantFolder, tenantNamespace, tenantPathForm } from '../tenants/tenant-path.ts';
import { serviceRelease } from './chart/service-release.ts';
import { rulesOf, type ServiceKind } from './service-kind.ts';
import { serviceKinds } from './service-kinds.ts';
import { readValues } from './values/read-values.ts';

interface ServiceWish {
  readonly kind: string;
  readonly name: string;
  readonly tenant: string;
  /** The values as typed. Omitted ones get the defaults that `service list` shows. */
  readonly values: ReadonlyMap<string, string>;
}

/**
 * Renders a tenant's service as files for the repository. The fault `cluster/order-unfit` lists every invalid input.
 */
export function orderService(wish: ServiceWish, spec: RackSpec): Order {
  const { tenant, name } = wish;
  const what = `${wish.kind} ${name}`;
  const kind = serviceKinds.find(({ id }) => id === wish.kind);
  if (kind === undefined) {
    const message = `unknown kind ${wish.kind}; allowed: ${serviceKinds.map(({ id }) => id).join(', ')}`;
    throw orderUnfit({ what, problems: [{ at: 'kind', message }] });
  }
  const facts = platformFacts(spec, selectComponents(spec.platform, spec.cluster.cni).components);
  const before = readyBefore(kind.needs, spec);
  const { values, problems } = readValues(rulesOf(kind), wish.values, facts);
  const all = [
    ...unless(/^[a-z]([a-z0-9-]{0,18}[a-z0-9])?$/.test(name), 'name', () => `must be ${nameForm}`),
    ...unless(isTenantPath(tenant), '--tenant', () => `must be ${tenantPathForm}`),
    ...unknownValues(kind, wish.values),
    ...problems,
    ...before.problems,
  ];
  if (all.length > 0) throw orderUnfit({ what, problems: all });

  const namespace = tenantNamespace(tenant);
  const order = { name: `${kind.id}-${name}`, namespace, values, facts };
  const secret = kind.secret?.(order);
  const remarks = [
    `Reached ${kind.access(order)}.`,
    ...(secret === undefined
      ? []
      : [
          'It waits for its password, which belongs in no repository:',
          `kubectl -n ${namespace} create secret generic ${secret} --from-literal=password="$(openssl rand -hex 24)"`,
        ]),
  ];
  const needs = [namespace, ...before.needs];
  const first = kind.first && {
    id: `${namespace}.${kind.first.id}-${name}`,
    needs,
    ...serviceRelease(kind.first, { ...order, name: `${kind.first.id}-${order.name}` }, spec),
  };
  const ordered = {
    id: `${namespace}.${order.name}`,
    needs: first === undefined ? needs : [...needs, first.id],
    ...serviceRelease(kind, order, spec),
    ...(kind.minutes === undefined ? {} : { minutes: kind.minutes }),
  };
  const folder = `tenants/${tenant}/${order.name}`;
  return { folder, files: orderFiles(ordered, folder, remarks, spec, first), within: tenantFolder(tenant), remarks };
}

const nameForm = 'at most 20 lower-case letters, digits and dashes, starting with a letter and not ending with a dash';

function unknownValues(kind: ServiceKind, typed: ReadonlyMap<string, string>): readonly OrderProblem[] {
  const known = Object.keys(rulesOf(kind));
  const message = `${kind.id} has no such value; allowed: ${known.join(', ') || 'none'}`;
  return [...typed.keys()].filter((key) => !known.includes(key)).map((key) => ({ at: `--set ${key}`, message }));
}
