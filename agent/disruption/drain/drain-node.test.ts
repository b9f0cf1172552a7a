import { describe, expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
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

/** A cluster with these pods, in which those of `held` may not go. */
function site(
  pods: readonly KubeObject[],
  held: readonly string[] = [],
  others: Readonly<Record<string, object[]>> = {},
) {
  const evicted: string[] = [];
  const client: Partial<KubeClient> = {
    podsOn: async () => pods,
    list: async (_version, kind) => (others[kind] ?? []) as KubeObject[],
    evict: async (name) => {
      if (held.includes(name)) throw full({ pod: name });
      evicted.push(name);
    },
  };
  const step = drainNode('node-1', (use) => use(client as KubeClient), []);
  const { signal } = new AbortController();
  return {
    evicted,
    check: () => step.check({ uncertain: false, confirmed: false }, signal),
    apply: () => step.apply!(undefined, signal),
  };
}

describe('drainNode', () => {
  it('moves the pods of the node that can run elsewhere, and no others', async () => {
    const { apply, check, evicted } = site([
      pod('web'),
      pod('elsewhere', {}, 'node-2'),
      pod('ended', {}, 'node-1', 'Succeeded'),
      pod('of-daemonset', { ownerReferences: [{ kind: 'DaemonSet' }] }),
      pod('mirror', { annotations: { 'kubernetes.io/config.mirror': 'x' } }),
    ]);
    expect(await check()).toEqual({ kind: 'todo', reason: 'default/web are on it' });
    await apply();
    expect(evicted).toEqual(['web']);
  });

  it('does not let a pod that a budget holds back hold back the others, and says which it is', async () => {
    const { apply, evicted } = site([pod('held'), pod('web')], ['held']);
    await expect(apply()).rejects.toMatchObject({ kind: 'environment', message: 'the budget of held has no room' });
    expect(evicted).toEqual(['web']);
  });

  it('waits for those that are ending, and is done when only its own are left', async () => {
    const { check } = site([pod('web', { deletionTimestamp: '2026-01-01T00:00:00Z' })]);
    expect(await check()).toEqual({ kind: 'blocked', reason: 'waits for default/web to end' });
    expect(await site([pod('of-daemonset', { ownerReferences: [{ kind: 'DaemonSet' }] })]).check()).toEqual({
      kind: 'done',
    });
  });

  const budget = (name: string) => ({
    metadata: { name, namespace: 'default' },
    spec: { selector: { matchLabels: { app: 'db' } } },
    status: {
      ...{ disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2 },
      conditions: [{ type: 'DisruptionAllowed', lastTransitionTime: '2026-12-17T10:00:00Z' }],
    },
  });
  const database = pod('db-0', { labels: { app: 'db' }, ownerReferences: [{ kind: 'StatefulSet', name: 'db' }] });

  it('names the budget that holds a pod, whose it is, and since when', async () => {
    const { apply } = site([database], ['db-0'], { PodDisruptionBudget: [budget('db')] });
    await expect(apply()).rejects.toMatchObject({
      kind: 'environment',
      message:
        'the disruption budget default/db of StatefulSet db lets default/db-0 not go since 2026-12-17T10:00:00Z: 2 are healthy, and it wants 2',
    });
  });

  it('asks for that pod again when its budget has changed, and not before: each try is a record of the journal', async () => {
    const others = { PodDisruptionBudget: [budget('db')] };
    const { apply, check } = site([database], ['db-0'], others);
    await apply().catch(() => undefined);
    expect(await check()).toMatchObject({
      kind: 'blocked',
      reason: expect.stringContaining('budget default/db') as string,
    });
    others.PodDisruptionBudget[0]!.status.disruptionsAllowed = 1;
    expect((await check()).kind).toBe('todo');
  });

  it('does not wait for a pod with two budgets, which Kubernetes never evicts', async () => {
    const { apply } = site([database], ['db-0'], { PodDisruptionBudget: [budget('db'), budget('all')] });
    await expect(apply()).rejects.toMatchObject({ code: 'agent/too-many-budgets', exitCode: 3 });
  });

  it('waits for the volumes of pods that have left, and not for those of a DaemonSet', async () => {
    const attached = (name: string) => ({
      metadata: { name: `csi-${name}` },
      spec: { nodeName: 'node-1', source: { persistentVolumeName: name } },
    });
    const volume = (name: string) => ({ metadata: { name }, spec: { claimRef: { namespace: 'default', name } } });
    const logs = {
      ...pod('logs', { ownerReferences: [{ kind: 'DaemonSet' }] }),
      spec: { nodeName: 'node-1', volumes: [{ persistentVolumeClaim: { claimName: 'logs' } }] },
    };
    const PersistentVolume = [volume('logs'), volume('db')];
    const of = (...names: string[]) =>
      site([logs], [], { VolumeAttachment: names.map(attached), PersistentVolume }).check();
    expect(await of('logs', 'db')).toEqual({ kind: 'blocked', reason: 'waits for db to be detached' });
    expect(await of('logs')).toEqual({ kind: 'done' });
  });
});
