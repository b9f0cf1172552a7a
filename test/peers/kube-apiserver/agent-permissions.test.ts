import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { cordonNode, uncordonNode } from '../../../agent/disruption/cordon.ts';
import { drainNode } from '../../../agent/disruption/drain/drain-node.ts';
import { warnOfEvictions } from '../../../agent/disruption/drain/warn-of-evictions.ts';
import { drainGates } from '../../../agent/disruption/gates/workloads/drain-gates.ts';
import { readClusterFacts } from '../../../agent/status/read-cluster-facts.ts';
import { removedApisInUse } from '../../../agent/upgrade/kubernetes/deprecated-apis-gate.ts';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { agentName, rackwrightNamespace } from '../../../cluster/catalog/cluster-agent/names.ts';
import { permissions } from '../../../cluster/catalog/cluster-agent/permissions.ts';
import { connectKube, dig, type KubeClient, readLocalVolumes, readStorage } from '../../../cluster/index.ts';

import { evaluateGates } from '../../../core/plan/gate.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { millis } from '../../../core/values/millis.ts';
import type { ClusterAccess, UseKube } from '../../../rack/access/cluster-access.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { applyStep } from '../../fakes/apply-step.ts';
import { stubDefinition } from '../../fakes/stub-definition.ts';
import { type ApiServer, startApiServer } from './agent/start-api-server.ts';

/** The client sends no request for a kind that is not served, so each kind that the agent reads must exist. */
const kinds = {
  Kustomization: 'kustomize.toolkit.fluxcd.io/v1',
  GitRepository: 'source.toolkit.fluxcd.io/v1',
  OCIRepository: 'source.toolkit.fluxcd.io/v1',
  HelmRelease: 'helm.toolkit.fluxcd.io/v2',
  CephCluster: 'ceph.rook.io/v1',
  Volume: 'longhorn.io/v1beta2',
  VirtualMachineInstance: 'kubevirt.io/v1',
  RedisFailover: 'databases.spotahome.com/v1',
  EtcdCluster: 'etcd-operator.cozystack.io/v1alpha2',
};
const spec = rackWith({});
const opened = new AsyncDisposableStack();
const { signal } = new AbortController();
let api: ApiServer;
let agent: KubeClient;
const kube: UseKube = (use) => use(agent);

beforeAll(async () => {
  api = await startApiServer(opened);
  for (const [kind, apiVersion] of Object.entries(kinds)) await api.kube.apply(stubDefinition(apiVersion, kind));
  await api.kube.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: rackwrightNamespace } });
  await api.kube.apply({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: inDefault('default') });
  for (const one of permissions(false)) await api.kube.apply(one);
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  await api.post('/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n-1' }, status });
  const users = [{ name: 'admin', user: { token: await api.tokenOf(rackwrightNamespace, agentName) } }];
  agent = connectKube(JSON.stringify({ ...(JSON.parse(api.kubeconfig) as object), users }));
  opened.defer(() => agent.close());
});
afterAll(() => opened.disposeAsync());

const inDefault = (name: string) => ({ name, namespace: 'default' });

async function isAllowed(verb: string, resource: string, more: object = {}): Promise<unknown> {
  const user = `system:serviceaccount:${rackwrightNamespace}:${agentName}`;
  const review = { spec: { user, resourceAttributes: { verb, resource, ...more } } };
  return dig(await api.post('/apis/authorization.k8s.io/v1/subjectaccessreviews', review), 'status', 'allowed');
}

/** Creates a running pod on the node. With `service`, a PodDisruptionBudget of that operator forbids its eviction. */
async function createPod(
  name: string,
  { owner, service }: { owner?: keyof typeof kinds; service?: keyof typeof kinds },
) {
  const ownedBy = (kind?: keyof typeof kinds) => kind && [{ apiVersion: kinds[kind], kind, name, uid: name }];
  const labels = { name, 'app.kubernetes.io/component': 'redis' };
  await api.post('/api/v1/namespaces/default/pods', {
    metadata: { name, labels, ownerReferences: ownedBy(owner) },
    spec: { nodeName: 'n-1', terminationGracePeriodSeconds: 0, containers: [{ name, image: name }] },
  });
  const ready = { phase: 'Running', conditions: [{ type: 'Ready', status: 'True' }] };
  await api.setStatus(`/api/v1/namespaces/default/pods/${name}`, ready);
  if (service === undefined) return;
  const replicas = { replicas: 1, redis: { replicas: 1 } };
  await api.kube.apply({ apiVersion: kinds[service], kind: service, metadata: inDefault(name), spec: replicas });
  const budgets = '/apis/policy/v1/namespaces/default/poddisruptionbudgets';
  await api.post(budgets, {
    metadata: { name, ownerReferences: ownedBy(service) },
    spec: { minAvailable: 1, selector: { matchLabels: { name } } },
  });
  const counts = { expectedPods: 1, currentHealthy: 1, desiredHealthy: 1, disruptionsAllowed: 0 };
  await api.setStatus(`${budgets}/${name}`, { observedGeneration: 1, ...counts });
}

describe.each(['watch', 'manage'])("the cluster agent's service account at level %s", (level) => {
  const isManaging = level === 'manage';
  beforeAll(async () => {
    for (const one of permissions(isManaging)) await api.kube.apply(one);
    while ((await isAllowed('patch', 'nodes')) !== isManaging) await nodeClock.sleep(millis(100));
  });

  it.each([
    ['a Git source', spec.flux?.source],
    ['an OCI source', { kind: 'OCIRepository', url: 'oci://registry.example/fleet', tag: 'main', path: '.' }],
    ['no source', undefined],
  ])('reads the status of a cluster whose Flux has %s', async (_what, source) => {
    const watched = { ...spec, machines: [], platform: undefined, flux: { ...spec.flux, source } } as RackSpec;
    const { kubernetes } = await readClusterFacts({ spec: watched, cluster: { kube } as ClusterAccess }, nodeClock);
    expect(kubernetes).toMatchObject({ nodes: [{ name: 'n-1' }], flux: { kind: expect.any(String) as string } });
  });

  it('reads volumes, and reaches LINSTOR but no other Service', async () => {
    for (const name of ['linstor-controller', 'shop'])
      await api.kube.apply({
        apiVersion: 'v1',
        kind: 'Service',
        metadata: inDefault(name),
        spec: { ports: [{ port: 3370 }] },
      });
    // The proxy gets as far as finding that the Service has no endpoints.
    await expect(readStorage(agent, signal)).rejects.toMatchObject({ code: 'kube/not-found' });
    const other = agent.getFromService({ ...inDefault('shop'), port: 3370, path: '/' });
    await expect(other).rejects.toMatchObject({ code: 'kube/forbidden' });
    await api.kube.delete('v1', 'Service', 'linstor-controller', 'default');
    expect(await readLocalVolumes(agent, 'n-1', signal)).toEqual([]);
    expect(await agent.list('storage.k8s.io/v1', 'VolumeAttachment')).toEqual([]);
  });

  it('cannot read Secrets, run anything or change its Rack', async () => {
    const namespace = rackwrightNamespace;
    const answers = await Promise.all([
      isAllowed('get', 'secrets', { namespace }),
      isAllowed('create', 'pods', { namespace }),
      isAllowed('create', 'pods', { namespace, subresource: 'exec' }),
      isAllowed('patch', 'racks', { namespace, group: 'rackwright.dev' }),
      isAllowed('patch', 'leases', { namespace: 'kube-system', group: 'coordination.k8s.io', name: 'kube-scheduler' }),
    ]);
    expect(answers).not.toContain(true);
  });

  it('evicts pods and takes the cluster lock only at level manage', async () => {
    const answers = await Promise.all([
      isAllowed('create', 'pods', { subresource: 'eviction' }),
      isAllowed('delete', 'pods'),
      isAllowed('patch', 'leases', { namespace: 'kube-system', group: 'coordination.k8s.io', name: 'rackwright' }),
      isAllowed('patch', 'configmaps', { namespace: rackwrightNamespace }),
    ]);
    expect(new Set(answers)).toEqual(new Set([isManaging]));
  });
});

describe('at level manage', () => {
  it('evaluates the gates, and drains a node with a VM and with services of one replica', async () => {
    await createPod('shop', {});
    await createPod('vm', { owner: 'VirtualMachineInstance' });
    await createPod('redis', { service: 'RedisFailover' });
    await createPod('etcd', { service: 'EtcdCluster' });
    const options = { emit: () => undefined, stop: signal, rackFile: { spec } };
    await warnOfEvictions({ cluster: { kube }, options } as unknown as OpenRack, spec.machines);
    expect(await evaluateGates(drainGates(['n-1'], kube), undefined, signal)).toMatchObject({ kind: 'pass' });
    expect(await agent.list('v1', 'PersistentVolumeClaim')).toEqual([]);
    expect(await agent.get('apps/v1', 'DaemonSet', 'kube-proxy', 'kube-system')).toBeUndefined();
    const drain = drainNode('n-1', kube, []);
    for (const step of [cordonNode('n-1', kube, []), drain, uncordonNode('n-1', kube, [])]) await applyStep(step);
    expect(await drain.check({ uncertain: true, confirmed: false }, signal)).toEqual({ kind: 'done' });
  });

  it('looks up the users of a removed API with the kubeconfig from Talos', async () => {
    const labels = 'group="autoscaling",version="v1",resource="horizontalpodautoscalers",removed_release="1.35"';
    const server = { metrics: async () => `apiserver_requested_deprecated_apis{${labels}} 1` } as unknown as KubeClient;
    const cluster: Parameters<typeof removedApisInUse>[2] = {
      kube,
      kubeAt: (_entry, use) => use(server),
      adminKube: (use) => use(api.kube),
    };
    expect(await removedApisInUse('v1.35.0', spec.machines, cluster, signal)).toHaveLength(1);
  });
});
