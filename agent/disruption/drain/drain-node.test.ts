import { describe, expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { drainNode } from './drain-node.ts';

const full = defineFault<{ pod: string }>('test/budget-full', {
  kind: 'environment',
  title: ({ pod }) => `the budget of ${pod} has no room`,
  state: () => '',
  remedy: () => '',
});
const pod = (name: string, metadata: object = {}, node = 'node-1', phase = 'Running'): KubeObject => ({
  apiVersion: 'v1',
  kind: 'Pod',
  metadata: { name, namespace: 'default', ...metadata },
  spec: { nodeName: node },
  status: { phase },
});

/** A fake cluster with these pods. Evictions of the pods in `held` are refused. */
function setUp(
  pods: readonly KubeObject[],
  held: readonly string[] = [],
  others: Readonly<Record<string, object[]>> = {},
) {
  const evicted: string[] = [];
  const deleted: string[] = [];
  const client: Partial<KubeClient> = {
    podsOn: async () => pods,
    list: async (_version, kind) => (others[kind] ?? []) as KubeObject[],
    get: async (_version, kind) => others[kind]?.[0] as KubeObject | undefined,
    delete: async (_version, _kind, name) => void deleted.push(name),
    evict: async (name) => {
      if (held.includes(name)) throw full({ pod: name });
      evicted.push(name);
    },
  };
  const step = drainNode('node-1', (use) => use(client as KubeClient), []);
  const { signal } = new AbortController();
  return {
    evicted,
    deleted,
    check: () => step.check({ uncertain: false, confirmed: false }, signal),
    apply: () => step.apply!(undefined, signal),
  };
}

describe('drainNode, with a virtual machine', () => {
  const pods = [
    pod('launcher', { ownerReferences: [{ kind: 'VirtualMachineInstance', name: 'vm' }] }),
    pod('hot-plug', { ownerReferences: [{ kind: 'Pod', name: 'launcher' }] }),
  ];

  it('waits for the live migration that the eviction started', async () => {
    const vm = { status: {} };
    const { apply, check, deleted } = setUp(pods, ['launcher', 'hot-plug'], { VirtualMachineInstance: [vm] });
    expect((await check()).kind).toBe('todo');
    vm.status = { evacuationNodeName: 'node-1' };
    await apply();
    expect(await check()).toEqual({ kind: 'blocked', reason: expect.stringContaining('default/launcher') as string });
    expect(deleted).toEqual([]);
  });

  it('reports the refusal if the VM cannot migrate', async () => {
    const { apply } = setUp(pods, ['launcher'], { VirtualMachineInstance: [{ status: {} }] });
    await expect(apply()).rejects.toMatchObject({ code: 'test/budget-full' });
  });
});

describe('drainNode, with a PodDisruptionBudget that covers one pod', () => {
  it.each([
    ['deletes the only Sentinel', 'RedisFailover', { sentinel: { replicas: 1 }, redis: { replicas: 2 } }, ['only']],
    ['deletes the only etcd member', 'EtcdCluster', { replicas: 1 }, ['only']],
    ['keeps the last of three Sentinels', 'RedisFailover', { sentinel: { replicas: 3 }, redis: { replicas: 1 } }, []],
    ['keeps the last of three etcd members', 'EtcdCluster', { replicas: 3 }, []],
    ['keeps the pod of any other owner', 'Cluster', { replicas: 1 }, []],
  ])('%s', async (_what, kind, spec, expected) => {
    const budget = {
      metadata: { name: 'budget', namespace: 'default', ownerReferences: [{ kind, name: 'service' }] },
      spec: { selector: {} },
      status: { expectedPods: 1, disruptionsAllowed: 0 },
    };
    const only = pod('only', { labels: { 'app.kubernetes.io/component': 'sentinel' } });
    const { apply, deleted } = setUp([only], ['only'], { PodDisruptionBudget: [budget], [kind]: [{ spec }] });
    const code = await apply().catch((fault: unknown) => (fault as { code: string }).code);
    expect([deleted, code]).toEqual([expected, expected.length === 0 ? 'agent/pods-held' : undefined]);
  });
});

describe('drainNode', () => {
  it('evicts only the pods of the node that can run elsewhere', async () => {
    const { apply, check, evicted } = setUp([
      pod('web'),
      pod('elsewhere', {}, 'node-2'),
      pod('ended', {}, 'node-1', 'Succeeded'),
      pod('of-daemonset', { ownerReferences: [{ kind: 'DaemonSet' }] }),
      pod('mirror', { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
    ]);
    expect(await check()).toEqual({ kind: 'todo', reason: mentioning('default/web') });
    await apply();
    expect(evicted).toEqual(['web']);
  });

  it('evicts the other pods when a PodDisruptionBudget blocks one, and names the blocked pod', async () => {
    const { apply, evicted } = setUp([pod('held'), pod('web')], ['held']);
    await expect(apply()).rejects.toMatchObject({ kind: 'environment', message: 'the budget of held has no room' });
    expect(evicted).toEqual(['web']);
  });

  it('waits for terminating pods, and is done when only DaemonSet pods remain', async () => {
    const { check } = setUp([pod('web', { deletionTimestamp: '2026-01-01T00:00:00Z' })]);
    expect(await check()).toEqual({ kind: 'blocked', reason: mentioning('default/web') });
    expect(await setUp([pod('of-daemonset', { ownerReferences: [{ kind: 'DaemonSet' }] })]).check()).toEqual({
      kind: 'done',
    });
  });

  it.each([
    ['tolerates every taint', { tolerations: [{ operator: 'Exists' }] }, 'other', 'done'],
    ['tolerates the cordon', { tolerations: [{ key: 'node.kubernetes.io/unschedulable' }] }, 'other', 'done'],
    ['is pinned to the node', {}, 'web', 'done'],
    [
      'tolerates only NoExecute taints',
      { tolerations: [{ operator: 'Exists', effect: 'NoExecute' }] },
      'other',
      'todo',
    ],
  ])('waits for a new pod only if it can run elsewhere: one that %s', async (_what, spec, owner, kind) => {
    const podOf = (uid: string, ownerUid: string) => ({
      ...pod('web-0', { uid, ownerReferences: [{ kind: 'StatefulSet', uid: ownerUid }] }),
      spec: { nodeName: 'node-1', ...spec },
    });
    const pods = [podOf('first', 'web')];
    const { apply, check, evicted } = setUp(pods);
    await apply();
    expect([evicted, (await check()).kind]).toEqual([['web-0'], 'todo']);
    pods[0] = podOf('second', owner);
    expect((await check()).kind).toBe(kind);
  });

  const budget = (name: string) => ({
    metadata: { name, namespace: 'default' },
    spec: { selector: { matchLabels: { app: 'db' } } },
    status: {
      disruptionsAllowed: 0,
      currentHealthy: 2,
      desiredHealthy: 2,
      conditions: [{ type: 'DisruptionAllowed', lastTransitionTime: '2026-12-17T10:00:00Z' }],
    },
  });
  const database = pod('db-0', { labels: { app: 'db' }, ownerReferences: [{ kind: 'StatefulSet', name: 'db' }] });

  it("names the blocking PodDisruptionBudget, the pod's owner and the time", async () => {
    const { apply } = setUp([database], ['db-0'], { PodDisruptionBudget: [budget('db')] });
    await expect(apply()).rejects.toMatchObject({
      kind: 'environment',
      message: mentioning(
        'default/db-0',
        'StatefulSet db',
        'PodDisruptionBudget default/db',
        0,
        '2026-12-17T10:00:00Z',
        2,
        2,
      ),
    });
  });

  it('retries an eviction only after the PodDisruptionBudget has changed', async () => {
    const others = { PodDisruptionBudget: [budget('db')] };
    const { apply, check } = setUp([database], ['db-0'], others);
    await apply().catch(() => undefined);
    expect(await check()).toMatchObject({
      kind: 'blocked',
      reason: expect.stringContaining('PodDisruptionBudget default/db') as string,
    });
    others.PodDisruptionBudget[0]!.status.disruptionsAllowed = 1;
    expect((await check()).kind).toBe('todo');
  });

  it('fails at once for a pod with two PodDisruptionBudgets, which Kubernetes never evicts', async () => {
    const { apply } = setUp([database], ['db-0'], { PodDisruptionBudget: [budget('db'), budget('all')] });
    await expect(apply()).rejects.toMatchObject({ code: 'agent/too-many-budgets', exitCode: 3 });
  });

  it('waits for the volumes of evicted pods to detach, but not for those of a DaemonSet', async () => {
    const attached = (name: string) => ({
      metadata: { name: `csi-${name}` },
      spec: { nodeName: 'node-1', source: { persistentVolumeName: name } },
    });
    const volume = (name: string) => ({ metadata: { name }, spec: { claimRef: { namespace: 'default', name } } });
    const logs = {
      ...pod('logs', { ownerReferences: [{ kind: 'DaemonSet' }] }),
      spec: {
        nodeName: 'node-1',
        volumes: [{ persistentVolumeClaim: { claimName: 'logs' } }, { name: 'tmp', ephemeral: {} }],
      },
    };
    const PersistentVolume = [volume('logs'), volume('logs-tmp'), volume('db')];
    const of = (...names: string[]) =>
      setUp([logs], [], { VolumeAttachment: names.map(attached), PersistentVolume }).check();
    expect(await of('logs', 'db')).toEqual({ kind: 'blocked', reason: mentioning('db') });
    expect(await of('logs', 'logs-tmp')).toEqual({ kind: 'done' });
  });
});
