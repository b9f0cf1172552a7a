import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { talosUnreachable } from '../../../talos/index.ts';
import { unreachableGate } from './unreachable-gate.ts';

const nodeIs = (status: string): UseKube => {
  const node = { kind: 'Node', metadata: { name: 'a' }, status: { conditions: [{ type: 'Ready', status }] } };
  return (use) => use({ get: async () => node } as unknown as KubeClient);
};
const away: UseKube = () => Promise.reject(new Error('no route'));

describe('unreachableGate', () => {
  it.each([
    ['stops when Talos is reachable', nodeIs('Unknown'), true, 'stop'],
    ['stops when only Kubernetes reports the node Ready', nodeIs('True'), false, 'stop'],
    ['stops when Talos is reachable and Kubernetes is not', away, true, 'stop'],
    ['passes when Talos is unreachable and the node is NotReady', nodeIs('Unknown'), false, 'pass'],
    ['waits when neither Kubernetes nor a proxy is reachable', away, undefined, 'wait'],
    ['passes when both Talos and Kubernetes are unreachable', away, false, 'pass'],
  ])('%s', async (_, kube, isHeard, kind) => {
    const gate = unreachableGate('a', { kube, answers: async () => isHeard, mayKubernetesBeUp: async () => true });
    expect(await gate.check(undefined, new AbortController().signal)).toMatchObject({ kind });
  });

  it.each([
    ['waits when Kubernetes times out and may be up', true, 'wait'],
    ['passes when Kubernetes times out because it is down', false, 'pass'],
  ])('%s', async (_, mayBeUp, kind) => {
    const kube: UseKube = () => Promise.reject(talosUnreachable({ at: '', call: '', reason: '' }, { isTimeout: true }));
    const gate = unreachableGate('a', { kube, answers: async () => false, mayKubernetesBeUp: async () => mayBeUp });
    expect(await gate.check(undefined, new AbortController().signal)).toMatchObject({ kind });
  });
});
