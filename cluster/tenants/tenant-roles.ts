import type { KubeObject } from '../kube/kube-object.ts';
import { lineageOf, tenantNamespace } from './tenant-path.ts';

/** The API groups of service objects. Built-in kinds are covered by the `view` ClusterRole. */
const serviceGroups = [
  'postgresql.cnpg.io',
  'k8s.mariadb.com',
  'databases.spotahome.com',
  'clickhouse.altinity.com',
  'clickhouse-keeper.altinity.com',
  'kafka.strimzi.io',
  'rabbitmq.com',
  'objectstorage.k8s.io',
  'kubevirt.io',
  'cdi.kubevirt.io',
  'cert-manager.io',
  'etcd-operator.cozystack.io',
  'kamaji.clastix.io',
  'cluster.x-k8s.io',
  'controlplane.cluster.x-k8s.io',
  'bootstrap.cluster.x-k8s.io',
  'infrastructure.cluster.x-k8s.io',
  'addons.cluster.x-k8s.io',
  'gateway.networking.k8s.io',
  'helm.toolkit.fluxcd.io',
];

const readVerbs = ['get', 'list', 'watch'];
const toMachines = ['console', 'vnc', 'portforward'].map((name) => `virtualmachineinstances/${name}`);

/**
 * RBAC for two groups. `tenant-shop:view` is read-only. `tenant-shop:use` can also read Secrets, access pods and VMs,
 * and delete pods. Neither can create objects; those come from the repository. The groups of a parent tenant have the
 * same access.
 */
export function tenantRoles(path: string): readonly KubeObject[] {
  const namespace = tenantNamespace(path);
  const role = (name: string, rules: readonly object[]): KubeObject => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'Role',
    metadata: { name, namespace },
    rules,
  });
  const binding = (
    name: string,
    kind: 'Role' | 'ClusterRole',
    role: string,
    groups: readonly string[],
  ): KubeObject => ({
    apiVersion: 'rbac.authorization.k8s.io/v1',
    kind: 'RoleBinding',
    metadata: { name, namespace },
    roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind, name: role },
    subjects: groups.map((name) => ({ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name })),
  });
  const groupsFor = (purpose: 'view' | 'use') => lineageOf(path).map((one) => `${tenantNamespace(one)}:${purpose}`);
  const everybody = [...groupsFor('view'), ...groupsFor('use')];
  return [
    role('tenant-view', [{ apiGroups: serviceGroups, resources: ['*'], verbs: readVerbs }]),
    role('tenant-use', [
      { apiGroups: [''], resources: ['secrets'], verbs: readVerbs },
      { apiGroups: [''], resources: ['pods'], verbs: ['delete'] },
      { apiGroups: [''], resources: ['pods/exec', 'pods/portforward'], verbs: ['get', 'create'] },
      { apiGroups: ['subresources.kubevirt.io'], resources: toMachines, verbs: ['get'] },
    ]),
    binding('kubernetes-view', 'ClusterRole', 'view', everybody),
    binding('tenant-view', 'Role', 'tenant-view', everybody),
    binding('tenant-use', 'Role', 'tenant-use', groupsFor('use')),
  ];
}
