import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { allNodesGate } from './all-nodes-gate.ts';
import { oldPodsGate } from './old-pods-gate.ts';

const metadata = { name: 'a', namespace: 'default', creationTimestamp: '2026-06-02T00:00:00Z' };
const kube: UseKube = (use) => use({ list: async () => [{ metadata }] } as unknown as KubeClient);
const { signal } = new AbortController();

describe('CA rotation gates', () => {
  it.each([
    ['pass', 'before', '2026-06-01T00:00:00.000Z'],
    ['stop', 'after', '2026-06-03T00:00:00.000Z'],
    ['stop', 'at an unknown time relative to when', undefined],
  ])('%s when the new CA was added %s a pod started', async (kind, _when, since) => {
    expect(await oldPodsGate(kube, () => since).check(undefined, signal)).toMatchObject({ kind });
  });

  it('stop for a node that is not part of the rotation', async () => {
    expect(await allNodesGate(kube, ['a']).check(undefined, signal)).toMatchObject({ kind: 'pass' });
    expect(await allNodesGate(kube, ['b']).check(undefined, signal)).toMatchObject({
      fault: { code: 'agent/nodes-left-behind' },
    });
  });
});
