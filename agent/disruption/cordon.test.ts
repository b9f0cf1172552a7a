import { describe, expect, it } from 'vitest';
import type { KubeClient, KubeObject } from '../../cluster/index.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';
import { applyStep } from '../../test/fakes/apply-step.ts';
import { cordonNode, uncordonNode, upgradeFailedAnnotation } from './cordon.ts';

const ours = { 'rackwright.dev/cordoned-for': 'upgrade' };
const failed = { ...ours, [upgradeFailedAnnotation]: 'it fell back' };

function clusterWith(annotations: object, unschedulable: boolean) {
  const applied: KubeObject[] = [];
  const client = {
    get: async () => ({ metadata: { name: 'w-1', annotations }, spec: { unschedulable } }),
    apply: async (object: KubeObject) => void applied.push(object),
  } as unknown as KubeClient;
  const kube: UseKube = (use) => use(client);
  return { applied, kube };
}

describe('cordonForUpgrade and uncordonAfterUpgrade', () => {
  it('only annotate a node that was already cordoned, so the uncordon leaves that cordon in place', async () => {
    const { applied, kube } = clusterWith({}, true);
    await applyStep(cordonNode('w-1', kube, []));
    expect(applied).toEqual([{ apiVersion: 'v1', kind: 'Node', metadata: { name: 'w-1', annotations: ours } }]);
  });

  it('keep the failed-upgrade annotation when the node is cordoned again', async () => {
    const { applied, kube } = clusterWith(failed, false);
    await applyStep(cordonNode('w-1', kube, []));
    expect(applied).toMatchObject([{ metadata: { annotations: failed }, spec: { unschedulable: true } }]);
  });

  it('uncordon a node with a failed upgrade only after a repair, not after a config change, reboot or power cycle', async () => {
    const { kube } = clusterWith(failed, true);
    const verdict = (options: object) =>
      uncordonNode('w-1', kube, [], options).check(
        { uncertain: false, confirmed: false },
        new AbortController().signal,
      );
    expect([(await verdict({})).kind, (await verdict({ isRepaired: true })).kind]).toEqual(['done', 'todo']);
  });
});
