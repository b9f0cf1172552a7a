import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import { linstorExchange } from '../../../simulator/recordings/linstor-exchange.ts';
import { evacuateNode } from './evacuate-node.ts';

describe('evacuating a node', () => {
  it.each([
    ['node-evacuate-again', 'agent/copies-left'],
    ['node-evacuate', 'kube/linstor-refused'],
  ])('fails instead of waiting on the recorded LINSTOR response %s', async (name, code) => {
    const { status, answer, request } = linstorExchange(name);
    const client = {
      list: async () => [{ metadata: { name: 'linstor-controller' } }],
      async sendToService(...sent: unknown[]) {
        expect(sent.slice(0, 2)).toMatchObject([{ path: '/v1/nodes/n1/evacuate' }, { method: 'PUT', body: request }]);
        return { isAccepted: status === 200, answer };
      },
    } as unknown as KubeClient;
    await expect(
      evacuateNode('n1', (use) => use(client), []).apply!(undefined, new AbortController().signal),
    ).rejects.toMatchObject({ code });
  });
});
