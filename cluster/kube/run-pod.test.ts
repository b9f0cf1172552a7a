import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import type { KubeClient } from './kube-client.ts';
import type { KubeObject } from './kube-object.ts';
import { runPod } from './run-pod.ts';

const pod: KubeObject = { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'look', namespace: 'kube-system' } };
const ended = { phase: 'Succeeded', containerStatuses: [{ state: { terminated: { exitCode: 0 } } }] };
const running = { phase: 'Running', containerStatuses: [{ state: { running: {} } }] };

/** A node on which a pod passes through these states, one per poll. `before` is a pod from an earlier run. */
function node(states: readonly object[], before: readonly object[] = []) {
  const reported: string[] = [];
  let there = before.length === 0 ? undefined : { uid: 'old', left: [...before] };
  const kube: Pick<KubeClient, 'apply' | 'get' | 'delete' | 'readLog'> = {
    async apply(object) {
      reported.push('made');
      there = { uid: 'new', left: [...states] };
      return { ...object, metadata: { ...object.metadata, uid: 'new' } };
    },
    async get() {
      if (there === undefined) return undefined;
      const status = there.left.length > 1 ? there.left.shift() : there.left[0];
      return { ...pod, metadata: { ...pod.metadata, uid: there.uid }, status };
    },
    async delete() {
      reported.push(`deleted ${there?.uid ?? ''}`);
      there = undefined;
    },
    readLog: async () => `said by ${there?.uid ?? ''}`,
  };
  return { told: reported, run: () => runPod(kube, pod, new VirtualClock()) };
}

describe('runPod', () => {
  it('returns the output and deletes the pod', async () => {
    const { run, told: reported } = node([{ phase: 'Pending' }, running, ended]);
    expect([await run(), reported]).toEqual([{ isGood: true, printed: 'said by new' }, ['made', 'deleted new']]);
  });

  it('lets the pod of a killed run finish before creating its own', async () => {
    const { run, told: reported } = node([ended], [running, running, ended]);
    expect(await run()).toMatchObject({ printed: 'said by new' });
    expect(reported).toEqual(['deleted old', 'made', 'deleted new']);
  });

  it.each([
    [
      'whose image cannot be pulled',
      { state: { waiting: { reason: 'ImagePullBackOff', message: 'no such tag' } } },
      {},
    ],
    ['that was evicted', { state: {} }, { phase: 'Failed', reason: 'Evicted', message: 'no such tag' }],
  ])('reports the reason for a pod %s and deletes it', async (_which, container, more) => {
    const { run, told: reported } = node([{ phase: 'Pending', containerStatuses: [container], ...more }]);
    await expect(run()).rejects.toMatchObject({
      code: 'kube/pod-not-run',
      message: expect.stringContaining('no such tag') as string,
    });
    expect(reported.at(-1)).toBe('deleted new');
  });

  it('times out on a pod that never starts and leaves it in place', async () => {
    const { run, told: reported } = node([{ phase: 'Pending' }]);
    await expect(run()).rejects.toMatchObject({ message: mentioning('Pending', '5m00s') });
    expect(reported).toEqual(['made']);
  });
});
