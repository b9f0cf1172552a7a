import { expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../../../cluster/index.ts';
import { Fault } from '../../../../core/fault.ts';
import type { TalosClient } from '../../../../talos/index.ts';
import { applyStep } from '../../../../test/fakes/apply-step.ts';
import { restartApiClients } from './restart-api-clients.ts';

const entry = { name: 'node-1', role: 'worker', address: '10.0.0.21', disk: { serial: 'a' } } as const;
const object = (kind: string, name: string, more: object, metadata: object = {}): KubeObject => ({
  apiVersion: 'v1',
  kind,
  metadata: { name, uid: name, ...metadata },
  ...more,
});
const pod = (name: string, serviceAccountName: string, owner?: string, volumes: object[] = []) =>
  object(
    'Pod',
    name,
    { spec: { serviceAccountName, volumes } },
    { namespace: 'a', ownerReferences: owner && [{ kind: owner }] },
  );
const binding = (kind: 'Role' | 'ClusterRole', name: string) =>
  object(
    `${kind}Binding`,
    name,
    { roleRef: { kind, name }, subjects: [{ kind: 'ServiceAccount', name, namespace: 'a' }] },
    kind === 'Role' ? { namespace: 'a' } : {},
  );
const rbac = [
  object('ClusterRole', 'cni', { rules: [{ verbs: ['list', 'watch'] }] }),
  object('ClusterRole', 'reader', { rules: [{ verbs: ['get'] }] }),
  object('Role', 'operator', { rules: [{ verbs: ['*'] }] }, { namespace: 'a' }),
  binding('ClusterRole', 'cni'),
  binding('ClusterRole', 'reader'),
  binding('Role', 'operator'),
];
const budgetFault = new Fault({
  code: 'kube/unavailable',
  kind: 'environment',
  exitCode: 1,
  title: '',
  state: '',
  remedy: '',
  places: [],
});

it('restarts the kubelet and the stateless pods that watch the API, and names the other watchers', async () => {
  let pods = [
    pod('cni', 'cni', 'DaemonSet'),
    pod('operator', 'operator', 'ReplicaSet'),
    pod('protected', 'operator', 'ReplicaSet'),
    pod('bare', 'operator'),
    pod('db', 'operator', 'StatefulSet', [{ persistentVolumeClaim: { claimName: 'db' } }]),
    pod('web', 'reader', 'ReplicaSet'),
  ];
  const [restarted, warnings]: [string[], string[]] = [[], []];
  const kube: Partial<KubeClient> = {
    list: async (_version, kind) => rbac.filter((one) => one.kind === kind),
    podsOn: async () => pods,
    async evict(name) {
      if (name === 'protected') throw budgetFault;
      restarted.push(name);
    },
  };
  const talos = {
    services: async () => [{ id: 'kubelet', state: 'Running' }],
    restartService: async (id: string) => void restarted.push(id),
  };
  const step = restartApiClients(entry, {
    kube: (use) => use(kube as KubeClient),
    talos: (_entry, use) => use(talos as unknown as TalosClient),
    warn: (reason) => void warnings.push(reason),
  });
  const check = () => step.check({ uncertain: true, confirmed: false }, new AbortController().signal);
  await applyStep(step);
  expect(restarted).toEqual(['kubelet', 'cni', 'operator']);
  expect(warnings).toEqual([expect.stringMatching(/: a\/protected, a\/bare, a\/db\.$/)]);
  expect(await check()).toMatchObject({ kind: 'blocked' });
  pods = pods.filter(({ metadata }) => !restarted.includes(metadata.name));
  expect(await check()).toEqual({ kind: 'done' });
});
