import type { KubeObject } from './kube-object.ts';

export interface ApplyOrder {
  /** Namespaces and CRDs. They must exist, and the CRDs be Established, before the rest is applied. */
  readonly first: readonly KubeObject[];
  readonly rest: readonly KubeObject[];
}

/**
 * Sorts objects so that dependencies come first: namespaces before their contents, CRDs before custom resources,
 * ServiceAccounts and RBAC before pods. The sort is stable.
 */
export function orderForApply(objects: readonly KubeObject[]): ApplyOrder {
  const first = objects.filter((object) => firstKinds.includes(object.kind));
  const rest = objects.filter((object) => !firstKinds.includes(object.kind));
  return { first: byRank(first, firstKinds), rest: byRank(rest, restKinds) };
}

const firstKinds = ['Namespace', 'CustomResourceDefinition'];
/** These kinds come in this order, followed by all others. */
const restKinds = [
  'PriorityClass',
  'ResourceQuota',
  'ServiceAccount',
  'ClusterRole',
  'Role',
  'ClusterRoleBinding',
  'RoleBinding',
  'Secret',
  'ConfigMap',
  'NetworkPolicy',
  'Service',
  'Deployment',
];

function byRank(objects: readonly KubeObject[], kinds: readonly string[]): KubeObject[] {
  const rank = ({ kind }: KubeObject) => (kinds.includes(kind) ? kinds.indexOf(kind) : kinds.length);
  return objects.toSorted((a, b) => rank(a) - rank(b));
}
