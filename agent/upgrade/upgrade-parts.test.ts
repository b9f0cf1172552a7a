import { expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { orderParts, upgradeParts } from './upgrade-parts.ts';

/** A cluster whose nodes run this Kubernetes version, and whose rack file specifies Talos v1.14. */
const rackWith = (kubeletVersion: string) => {
  const kube = { list: async () => [{ metadata: { name: 'node-1' }, status: { nodeInfo: { kubeletVersion } } }] };
  return {
    memory: { hasCluster: () => true },
    options: { rackFile: { spec: { talos: { version: 'v1.14.1' } } } },
    cluster: { kube: (use: (client: KubeClient) => unknown) => use(kube as unknown as KubeClient) },
  } as unknown as OpenRack;
};

it.each([
  { runs: 'v1.32.4', order: ['os', 'kubernetes', 'config'] },
  { runs: 'v1.31.9', order: ['kubernetes', 'os', 'config'] },
])('upgrades Talos first unless it does not support the running Kubernetes: $runs', async ({ runs, order }) => {
  expect(await orderParts(upgradeParts, rackWith(runs))).toEqual(order);
});
