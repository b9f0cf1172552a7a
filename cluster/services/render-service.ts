import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { selectComponents } from '../catalog/select-components.ts';
import { type InstanceFolder, instanceFiles } from '../delivery/instance-files.ts';
import { type InstanceProblem, invalidInstance, problemUnless } from '../delivery/invalid-instance.ts';
import { requiredLayers } from '../delivery/required-layers.ts';
import { isTenantPath, tenantFolder, tenantNamespace, tenantPathForm } from '../tenants/tenant-path.ts';
import { serviceRelease } from './chart/service-release.ts';
import { featureRemarks } from './feature-remarks.ts';
import { lacksAddressPool, rulesOf, type ServiceKind } from './service-kind.ts';
import { serviceKinds } from './service-kinds.ts';
import { readValues } from './values/read-values.ts';

interface ServiceRequest {
  readonly kind: string;
  readonly name: string;
  readonly tenant: string;
  /** The values as typed. Omitted ones get the defaults that `service list` shows. */
  readonly values: ReadonlyMap<string, string>;
}

/**
 * Renders a tenant's service as files for the repository. The fault `cluster/order-unfit` lists every invalid input.
 */
export function renderServiceInstance(request: ServiceRequest, spec: RackSpec): InstanceFolder {
  const { tenant, name } = request;
  const what = `${request.kind} ${name}`;
  const kind = serviceKinds.find(({ id }) => id === request.kind);
  if (kind === undefined) {
    const message = `unknown kind ${request.kind}; allowed: ${serviceKinds.map(({ id }) => id).join(', ')}`;
    throw invalidInstance({ what, problems: [{ at: 'kind', message }] });
  }
  const facts = platformFacts(spec, selectComponents(spec.platform, spec.cluster.cni).components);
  const before = requiredLayers(kind.needs, spec);
  const { values, problems } = readValues(rulesOf(kind), request.values, facts);
  const all = [
    ...problemUnless(/^[a-z]([a-z0-9-]{0,18}[a-z0-9])?$/.test(name), 'name', () => `must be ${nameForm}`),
    ...problemUnless(isTenantPath(tenant), '--tenant', () => `must be ${tenantPathForm}`),
    ...unknownValues(kind, request.values),
    ...problems,
    ...before.problems,
    ...problemUnless(!lacksAddressPool(kind, facts), 'platform.serviceAddresses', () => noAddressPool),
  ];
  if (all.length > 0) throw invalidInstance({ what, problems: all });

  const namespace = tenantNamespace(tenant);
  const instance = { name: `${kind.id}-${name}`, namespace, values, facts };
  const secret = kind.secret?.(instance);
  const remarks = [
    `Connect ${kind.access(instance)}.`,
    ...featureRemarks(kind, instance),
    ...(kind.blocksDrains?.(instance) ? [drainWarning] : []),
    ...(secret === undefined
      ? []
      : [
          'The service starts once its password Secret exists. Create it, and do not commit it:',
          `kubectl -n ${namespace} create secret generic ${secret} --from-literal=password="$(openssl rand -hex 24)"`,
        ]),
  ];
  const needs = [namespace, ...before.needs];
  const first = kind.first && {
    id: `${namespace}.${kind.first.id}-${name}`,
    needs,
    ...serviceRelease(kind.first, { ...instance, name: `${kind.first.id}-${instance.name}` }, spec),
  };
  const unit = {
    id: `${namespace}.${instance.name}`,
    needs: first === undefined ? needs : [...needs, first.id],
    ...serviceRelease(kind, instance, spec),
    ...(kind.minutes === undefined ? {} : { minutes: kind.minutes }),
  };
  const folder = `tenants/${tenant}/${instance.name}`;
  return { folder, files: instanceFiles(unit, folder, remarks, spec, first), within: tenantFolder(tenant), remarks };
}

const noAddressPool = 'is empty, but this service needs an external address; allowed: a range in network.subnet';

const drainWarning =
  'Warning: with a single replica, it is unavailable whenever its node is drained. Its PodDisruptionBudget blocks `kubectl drain` until you delete the pod.';

const nameForm = 'at most 20 lower-case letters, digits and dashes, starting with a letter and not ending with a dash';

function unknownValues(kind: ServiceKind, typed: ReadonlyMap<string, string>): readonly InstanceProblem[] {
  const known = Object.keys(rulesOf(kind));
  const message = `${kind.id} has no such value; allowed: ${known.join(', ') || 'none'}`;
  return [...typed.keys()].filter((key) => !known.includes(key)).map((key) => ({ at: `--set ${key}`, message }));
}
