import { dig, digList, digText, type KubeClient, type KubeObject } from '../../../../cluster/index.ts';
import { ownersOf, type Pod } from '../../../disruption/drain/pod.ts';

const rbac = 'rbac.authorization.k8s.io/v1';
const recreatingOwners: ReadonlySet<string> = new Set(['DaemonSet', 'ReplicaSet', 'StatefulSet']);

/** Lists the running pods on a node that may cache API objects: those whose service account is allowed to watch. */
export async function listWatchingPods(client: KubeClient, node: string, signal: AbortSignal): Promise<readonly Pod[]> {
  const accounts = await listWatchingAccounts(client, signal);
  return ((await client.podsOn(node, signal)) as readonly Pod[]).filter(
    (pod) =>
      pod.metadata['deletionTimestamp'] === undefined &&
      !['Succeeded', 'Failed'].includes(pod.status?.phase ?? '') &&
      accounts.has(`${pod.metadata.namespace ?? 'default'}/${digText(pod, 'spec', 'serviceAccountName') ?? 'default'}`),
  );
}

/** Whether a pod is recreated after an eviction and has no volume that would have to be attached again. */
export const isRestartable = (pod: Pod): boolean =>
  ownersOf(pod).some(({ kind }) => recreatingOwners.has(kind)) &&
  digList(pod, 'spec', 'volumes').every(
    (one) => (dig(one, 'persistentVolumeClaim') ?? dig(one, 'ephemeral')) === undefined,
  );

/** Returns `NAMESPACE/NAME` of each service account that is bound to a role with the verb `watch`. */
async function listWatchingAccounts(client: KubeClient, signal: AbortSignal): Promise<ReadonlySet<string>> {
  const list = (kind: string) => client.list(rbac, kind, undefined, signal);
  const [clusterRoles, roles, clusterBindings, bindings] = await Promise.all([
    list('ClusterRole'),
    list('Role'),
    list('ClusterRoleBinding'),
    list('RoleBinding'),
  ]);
  const watching = new Set(
    [...clusterRoles, ...roles]
      .filter(allowsWatch)
      .map(({ metadata }) => `${metadata.namespace ?? ''}/${metadata.name}`),
  );
  return new Set(
    [...clusterBindings, ...bindings].flatMap((binding) => {
      const { namespace = '' } = binding.metadata;
      const scope = digText(binding, 'roleRef', 'kind') === 'Role' ? namespace : '';
      if (!watching.has(`${scope}/${digText(binding, 'roleRef', 'name') ?? ''}`)) return [];
      return digList(binding, 'subjects')
        .filter((subject) => digText(subject, 'kind') === 'ServiceAccount')
        .map((subject) => `${digText(subject, 'namespace') ?? namespace}/${digText(subject, 'name') ?? ''}`);
    }),
  );
}

const allowsWatch = (role: KubeObject): boolean =>
  digList(role, 'rules').some((rule) => digList(rule, 'verbs').some((verb) => verb === 'watch' || verb === '*'));
