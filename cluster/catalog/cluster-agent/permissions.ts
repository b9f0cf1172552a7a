import type { KubeObject } from '../../kube/kube-object.ts';
import { agentName, rackwrightNamespace } from './names.ts';

const read = ['get', 'list'];
/** Server-side apply needs both. */
const write = ['create', 'patch'];
const rule = (group: string, resources: readonly string[], verbs: readonly string[], ...resourceNames: string[]) => ({
  apiGroups: [group],
  resources,
  verbs,
  ...(resourceNames.length === 0 ? {} : { resourceNames }),
});

const toWatch = [
  rule('', ['nodes', 'services', 'persistentvolumes'], read),
  rule('', ['services/proxy'], ['get'], 'http:linstor-controller:3370'),
  rule('storage.k8s.io', ['storageclasses', 'volumeattachments'], read),
  rule('kustomize.toolkit.fluxcd.io', ['kustomizations'], read),
  rule('source.toolkit.fluxcd.io', ['gitrepositories', 'ocirepositories'], read),
];

/** For drains and gates. The Talos bootstrap manifests are synced with a kubeconfig from Talos instead. */
const toManage = [
  rule('', ['nodes'], ['patch']),
  rule('', ['pods', 'persistentvolumeclaims'], read),
  rule('', ['pods/eviction'], ['create']),
  rule('apps', ['daemonsets', 'deployments'], read),
  rule('policy', ['poddisruptionbudgets'], read),
  rule('helm.toolkit.fluxcd.io', ['helmreleases'], read),
  rule('ceph.rook.io', ['cephclusters'], read),
  rule('longhorn.io', ['volumes'], read),
];

/** The agent's Kubernetes service account and what it may do. It can read no Secret, and cannot change its Rack. */
export const permissions = (isManaging: boolean): readonly KubeObject[] => [
  { apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: agentName, namespace: rackwrightNamespace } },
  ...role(undefined, isManaging ? [...toWatch, ...toManage] : toWatch),
  ...role('kube-system', [
    rule('coordination.k8s.io', ['leases'], isManaging ? ['get', ...write] : ['get'], 'rackwright'),
  ]),
  ...role(rackwrightNamespace, [
    rule('coordination.k8s.io', ['leases'], ['get', ...write], agentName),
    rule('rackwright.dev', ['racks'], read),
    rule('rackwright.dev', ['operations', 'rackmachines'], [...read, ...write, 'delete']),
    rule('', ['configmaps'], isManaging ? [...read, ...write, 'delete'] : read),
    rule('', ['events'], write),
  ]),
];

function role(namespace: string | undefined, rules: readonly object[]): readonly KubeObject[] {
  const apiGroup = 'rbac.authorization.k8s.io';
  const kind = namespace === undefined ? 'ClusterRole' : 'Role';
  const common = { apiVersion: `${apiGroup}/v1`, metadata: { name: agentName, ...(namespace && { namespace }) } };
  return [
    { ...common, kind, rules },
    {
      ...common,
      kind: `${kind}Binding`,
      roleRef: { apiGroup, kind, name: agentName },
      subjects: [{ kind: 'ServiceAccount', name: agentName, namespace: rackwrightNamespace }],
    },
  ];
}
