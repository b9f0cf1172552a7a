import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { platformFacts } from '../catalog/platform-facts.ts';
import { type InstanceFolder, instanceFiles } from '../delivery/instance-files.ts';
import { invalidInstance, problemUnless } from '../delivery/invalid-instance.ts';
import { requiredLayers } from '../delivery/required-layers.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import { amount } from '../services/values/amount.ts';
import { cpuRule } from '../services/values/value-rule.ts';
import { fitsSchema } from '../services/values/value-schema.ts';
import { isTenantPath, lineageOf, tenantFolder, tenantNamespace, tenantPathForm } from './tenant-path.ts';
import { insideLabel, tenantLabel, tenantPolicy } from './tenant-policy.ts';
import { tenantRoles } from './tenant-roles.ts';

interface TenantRequest {
  readonly name: string;
  /** The parent tenant. */
  readonly parent?: string;
  /** The quota for the total requests of its pods. */
  readonly cpu: string;
  readonly memory: string;
  /** The quota for its volumes. Unlimited if omitted. */
  readonly storage?: string;
}

const rules = { cpu: cpuRule('8'), memory: amount('32Gi', '1Gi'), storage: amount('500Gi', '1Gi') };

/** Renders a tenant as files for the repository. The fault `cluster/order-unfit` lists every invalid input. */
export function renderTenant(request: TenantRequest, spec: RackSpec): InstanceFolder {
  const { name, parent } = request;
  const hasParent = parent !== undefined && isTenantPath(parent);
  const path = hasParent ? `${parent}-${name}` : name;
  const facts = platformFacts(spec, []);
  // Other CNIs accept network policies without enforcing them.
  const before = requiredLayers(['cilium'], spec);
  const problems = [
    ...problemUnless(parent === undefined || hasParent, '--parent', () => `must be ${tenantPathForm}`),
    ...problemUnless(isTenantPath(path) && !name.includes('-'), 'name', () => `must be ${tenantPathForm}`),
    ...Object.entries(rules).flatMap(([key, { schema, allowed }]) => {
      const text = request[key as keyof typeof rules];
      return problemUnless(
        text === undefined || fitsSchema(text, schema(facts)),
        `--${key}`,
        () => `must be ${allowed(facts)}`,
      );
    }),
    ...before.problems,
  ];
  if (problems.length > 0) throw invalidInstance({ what: `tenant ${path}`, problems });

  const namespace = tenantNamespace(path);
  const objects = [...namespaceObjects(path, request), tenantPolicy(path, spec), ...tenantRoles(path)];
  const folder = tenantFolder(path);
  const remarks = [
    `Add services with --tenant ${path}. The groups ${namespace}:view and ${namespace}:use have access.`,
  ];
  return {
    folder,
    files: instanceFiles(
      { id: namespace, objects, needs: before.needs, ready: [], watches: [] },
      folder,
      remarks,
      spec,
    ),
    ...(parent === undefined ? {} : { within: tenantFolder(parent) }),
    remarks,
  };
}

/** The tenant's Namespace, ResourceQuota and LimitRange. */
function namespaceObjects(path: string, { cpu, memory, storage }: TenantRequest): readonly KubeObject[] {
  const namespace = tenantNamespace(path);
  const inside = Object.fromEntries(lineageOf(path).map((one) => [insideLabel(one), '']));
  return [
    {
      apiVersion: 'v1',
      kind: 'Namespace',
      metadata: {
        name: namespace,
        labels: { 'pod-security.kubernetes.io/enforce': 'baseline', [tenantLabel]: path, ...inside },
        // Pruning a namespace would delete everything in it.
        annotations: { 'kustomize.toolkit.fluxcd.io/prune': 'disabled' },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'ResourceQuota',
      metadata: { name: 'tenant', namespace },
      spec: {
        hard: {
          'requests.cpu': cpu,
          'requests.memory': memory,
          ...(storage === undefined ? {} : { 'requests.storage': storage }),
        },
      },
    },
    {
      apiVersion: 'v1',
      kind: 'LimitRange',
      metadata: { name: 'tenant', namespace },
      // A quota rejects pods without requests. No default limit is set, because it would also apply to VMs.
      spec: { limits: [{ type: 'Container', defaultRequest: { cpu: '50m', memory: '64Mi' } }] },
    },
  ];
}
