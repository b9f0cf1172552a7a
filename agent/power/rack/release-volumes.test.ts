import { expect, it } from 'vitest';
import { dig, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { describePodLosses, releaseVolumes } from './release-volumes.ts';

const pod = (name: string, more: object = {}, nodeName = 'node-1'): KubeObject => ({
  ...{ apiVersion: 'v1', kind: 'Pod' },
  metadata: { name, namespace: 'default', ...more },
  spec: { nodeName, volumes: name === 'web' ? [] : [{ persistentVolumeClaim: { claimName: name } }] },
});

it('deletes every pod that uses a volume, and waits until none is attached', async () => {
  const objects: Record<string, readonly KubeObject[]> = {
    Pod: [pod('db'), pod('web'), pod('waiting', {}, ''), pod('logs', { ownerReferences: [{ kind: 'DaemonSet' }] })],
    VolumeAttachment: [
      {
        ...{ apiVersion: 'storage.k8s.io/v1', kind: 'VolumeAttachment', metadata: { name: 'a' } },
        spec: { nodeName: 'node-1', source: { persistentVolumeName: 'pv-db' } },
      },
    ],
  };
  const client: Partial<KubeClient> = {
    list: async (_version, kind) => objects[kind] ?? [],
    podsOn: async (node) => (objects['Pod'] ?? []).filter((pod) => dig(pod, 'spec', 'nodeName') === node),
    async delete(_version, kind, name) {
      objects[kind] = (objects[kind] ?? []).filter(({ metadata }) => metadata.name !== name);
    },
  };
  const step = releaseVolumes(['node-1', 'node-2'], { kube: (use) => use(client as KubeClient), after: [] });
  const { signal } = new AbortController();
  const check = () => step.check({ uncertain: false, confirmed: false }, signal);
  expect(await check()).toMatchObject({ kind: 'todo', reason: mentioning('default/db') });
  await step.apply!(undefined, signal);
  expect(objects['Pod']?.map(({ metadata }) => metadata.name)).toEqual(['web', 'waiting', 'logs']);
  expect(await check()).toEqual({ kind: 'blocked', reason: mentioning('pv-db') });
  objects['VolumeAttachment'] = [];
  expect(await check()).toEqual({ kind: 'done' });
});

const scratch: KubeObject = {
  ...pod('build', { ownerReferences: [{ kind: 'Job' }] }),
  spec: { nodeName: 'node-1', volumes: [{ ephemeral: { volumeClaimTemplate: {} } }] },
};
const clientWith = (...pods: KubeObject[]) => ({ list: async () => pods }) as unknown as KubeClient;

it('counts a generic ephemeral volume as a volume', async () => {
  const step = releaseVolumes(['node-1'], { kube: (use) => use(clientWith(scratch)), after: [] });
  expect(await step.check({ uncertain: false, confirmed: false }, new AbortController().signal)).toMatchObject({
    kind: 'todo',
    reason: mentioning('default/build'),
  });
});

it('names the pods that do not come back and those that lose data', async () => {
  const client = clientWith(
    pod('db'),
    pod('web'),
    pod('queue', { ownerReferences: [{ kind: 'StatefulSet' }] }),
    scratch,
  );
  expect(await describePodLosses(client, ['node-1'], new AbortController().signal)).toEqual([
    mentioning('default/db'),
    mentioning('emptyDir', 'default/build'),
  ]);
});
