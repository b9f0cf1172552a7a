import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { evictionWarnings } from './eviction-warnings.ts';
import { isSingleNode } from './is-single-node.ts';
import type { Pod } from './pod.ts';
import type { PodDisruptionBudget } from './pod-disruption-budget.ts';

/** Warns, before the confirmation prompt, about pods whose eviction from these machines will be disruptive. */
export async function warnOfEvictions(
  { cluster, options: { emit, stop, rackFile } }: Pick<OpenRack, 'cluster' | 'options'>,
  machines: readonly MachineSpec[],
): Promise<void> {
  if (machines.length === 0 || isSingleNode(rackFile.spec)) return;
  const workloads = await cluster.kube(async (client: KubeClient) => {
    const list = <Kind extends KubeObject>(apiVersion: string, kind: string) =>
      client.list(apiVersion, kind, undefined, stop) as Promise<readonly Kind[]>;
    const [pods, budgets, volumes] = await Promise.all([
      list<Pod>('v1', 'Pod'),
      list<PodDisruptionBudget>('policy/v1', 'PodDisruptionBudget'),
      list<KubeObject>('v1', 'PersistentVolume'),
    ]);
    return { pods, budgets, volumes };
  });
  const names = machines.map(({ name }) => name);
  for (const reason of evictionWarnings(workloads, names)) emit({ type: 'plan.doubted', reason });
}
