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
  // Without a Flux source, the status shows whether Flux itself runs.
  rule('apps', ['deployments'], ['list']),
  rule('storage.k8s.io', ['volumeattachments'], ['list']),
  rule('kustomize.toolkit.fluxcd.io', ['kustomizations'], read),
  rule('source.toolkit.fluxcd.io', ['gitrepositories', 'ocirepositories'], read),
];

/** For drains and gates. Steps that may need any kind, such as syncing the bootstrap manifests, use a kubeconfig from Talos. */
const toManage = [
  rule('', ['nodes'], ['patch']),
  rule('', ['pods', 'persistentvolumeclaims'], read),
  rule('', ['pods/eviction'], ['create']),
  rule('apps', ['daemonsets'], ['get'], 'kube-proxy'),
  rule('policy', ['poddisruptionbudgets'], read),
  rule('helm.toolkit.fluxcd.io', ['helmreleases'], read),
  rule('ceph.rook.io', ['cephclusters'], read),
  rule('longhorn.io', ['volumes'], read),
  rule('kubevirt.io', ['virtualmachineinstances'], ['get']),
  // A drain deletes the only replica of these services, because their PodDisruptionBudgets never allow its eviction.
  rule('databases.spotahome.com', ['redisfailovers'], ['get']),
  rule('etcd-operator.cozystack.io', ['etcdclusters'], ['get']),
  rule('', ['pods'], ['delete']),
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
