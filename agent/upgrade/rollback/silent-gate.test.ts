import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { silentGate } from './silent-gate.ts';

const nodeIs = (status: string): UseKube => {
  const node = { kind: 'Node', metadata: { name: 'a' }, status: { conditions: [{ type: 'Ready', status }] } };
  return (use) => use({ get: async () => node } as unknown as KubeClient);
};
const away: UseKube = () => Promise.reject(new Error('no route'));

describe('the power of a machine was cut that had come back meanwhile', () => {
  it.each([
    ['stops when Talos answers', nodeIs('Unknown'), true, 'stop'],
    ['stops when only Kubernetes hears it', nodeIs('True'), false, 'stop'],
    ['stops when Talos answers and Kubernetes is away', away, true, 'stop'],
    ['passes when nobody hears it', nodeIs('Unknown'), false, 'pass'],
    ['passes when Kubernetes is away with it', away, false, 'pass'],
  ])('%s', async (_, kube, isHeard, kind) => {
    const gate = silentGate('a', { kube, answers: async () => isHeard });
    expect(await gate.check(undefined, new AbortController().signal)).toMatchObject({ kind });
  });
});
