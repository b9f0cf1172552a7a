import { describe, expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import { cordonNode } from './leave-kubernetes.ts';

describe('cordonNode', () => {
  const node = (name: string, address: string): KubeObject => ({
    ...{ apiVersion: 'v1', kind: 'Node', metadata: { name } },
    status: { addresses: [{ type: 'InternalIP', address }] },
  });
  const check = (...nodes: readonly KubeObject[]) => {
    const client: Partial<KubeClient> = {
      get: async (_version, _kind, name) => nodes.find(({ metadata }) => metadata.name === name),
      list: async () => nodes,
    };
    const entry = { name: 'cp-1', role: 'controlplane', address: '10.0.0.11', disk: { serial: 'S1' } } as const;
    const { signal } = new AbortController();
    return cordonNode(entry, (use) => use(client as KubeClient)).check({ uncertain: false, confirmed: false }, signal);
  };

  it('does nothing for a machine that is not a node', async () => {
    expect(await check(node('cp-2', '10.0.0.12'))).toEqual({ kind: 'done' });
    expect(await check(node('cp-1', '10.0.0.11'))).toMatchObject({ kind: 'todo' });
  });

  it('refuses a machine registered under another node name, which would not be drained', async () => {
    await expect(check(node('talos-a1', '10.0.0.11'))).rejects.toMatchObject({
      code: 'installer/node-of-another-name',
      exitCode: 3,
    });
  });
});
