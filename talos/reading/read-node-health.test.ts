import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import type { CosiResource, ResourceKind } from '../client/resources/cosi-resource.ts';
import { talosNotSupported } from '../wire/talos-faults.ts';
import { readTalosNodeHealth } from './read-node-health.ts';

const resource = (id: string, spec: unknown, phase = 'running'): CosiResource => ({
  id,
  spec,
  phase,
  version: '1',
  created: '',
});
const pod = (name: string) => resource(name, { metadata: { name, namespace: 'kube-system' } });
const ready = (status: string, message?: string) => ({
  phase: 'Running',
  conditions: [{ type: 'Ready', status, message }],
});

const vitalsOf = (resources: Readonly<Record<string, readonly CosiResource[]>>, state = 'Running') =>
  readTalosNodeHealth({
    services: () => Promise.resolve([{ id: 'kubelet', state, lastMessage: '', messages: [] }]),
    dmesg: async function* () {
      const image = 'ghcr.io/siderolabs/kubelet:v1.36.3';
      yield Buffer.from(
        [
          `user: warning: [2026-12-17T07:47:03.1Z]: [talos] pulling image ${image}: starting...`,
          `user: warning: [2026-12-17T07:47:05.2Z]: [talos] retrying error: failed to pull image "${image}": no route to host`,
        ].join('\n'),
      );
    },
    cosiList: ({ type }: ResourceKind) => {
      const found = resources[type.split('.')[0] ?? ''];
      if (found === undefined) throw talosNotSupported({ at: 'x', call: 'List', reason: type });
      return Promise.resolve(found);
    },
  });

describe('readTalosNodeHealth', () => {
  it('reports why each static pod is not ready, including one unknown to the kubelet', async () => {
    const { staticPods } = await vitalsOf({
      StaticPods: ['etcd', 'api', 'job', 'late', 'lost'].map(pod),
      StaticPodStatuses: [
        resource('kube-system/etcd-node-1', ready('True')),
        resource('kube-system/api-node-1', ready('False', 'probe failed')),
        resource('kube-system/job-node-1', { phase: 'Succeeded', conditions: [] }),
        resource('kube-system/late-node-1', { phase: 'Pending', conditions: [] }),
        resource('kube-system/lost-node-1', ready('True'), 'tearingDown'),
      ],
    });
    expect(staticPods).toEqual([
      { name: 'kube-system/etcd' },
      { name: 'kube-system/api', problem: mentioning('probe failed') },
      { name: 'kube-system/job' },
      { name: 'kube-system/late', problem: mentioning('Pending') },
      { name: 'kube-system/lost', problem: mentioning('kubelet') },
    ]);
  });

  it('reports why a static pod container is waiting, such as a failed image pull', async () => {
    const waiting = { reason: 'ImagePullBackOff', message: 'Back-off pulling image "a/b:v1"' };
    const { staticPods } = await vitalsOf({
      StaticPods: [pod('api')],
      StaticPodStatuses: [
        resource('kube-system/api-node-1', { phase: 'Pending', containerStatuses: [{ state: { waiting } }] }),
      ],
    });
    expect(staticPods).toEqual([
      {
        name: 'kube-system/api',
        problem: mentioning('Pending', 'ImagePullBackOff', 'Back-off pulling image "a/b:v1"'),
      },
    ]);
  });

  it('does not match a pod status to another pod whose name is a prefix', async () => {
    const { staticPods } = await vitalsOf({
      StaticPods: ['etcd', 'etcd-backup'].map(pod),
      StaticPodStatuses: [resource('kube-system/etcd-backup-node-1', ready('True'))],
    });
    expect(staticPods).toEqual([
      { name: 'kube-system/etcd', problem: mentioning('kubelet') },
      { name: 'kube-system/etcd-backup' },
    ]);
  });

  it('reports the image pull of a Preparing kubelet with its start time and last error', async () => {
    expect(await vitalsOf({}, 'Preparing')).toMatchObject({
      kubeletPull: mentioning('ghcr.io/siderolabs/kubelet:v1.36.3', '07:47:03Z', 'no route to host'),
    });
    expect(await vitalsOf({})).not.toHaveProperty('kubeletPull');
  });

  it('quotes Talos diagnostics with their documentation link', async () => {
    const diagnosis = { message: 'two networks overlap', details: ['10.0.0.0/24', '10.0.0.0/16'] };
    const { diagnostics } = await vitalsOf({ Diagnostics: [resource('address-overlap', diagnosis)] });
    expect(diagnostics).toEqual([
      mentioning('two networks overlap', '10.0.0.0/24', '10.0.0.0/16', 'talos.dev/diagnostic/address-overlap'),
    ]);
  });

  it('omits what this Talos version does not support', async () => {
    expect(await vitalsOf({})).toMatchObject({ services: [{ id: 'kubelet' }], staticPods: [], diagnostics: [] });
  });
});
