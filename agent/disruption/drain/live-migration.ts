import { digText, type KubeClient } from '../../../cluster/index.ts';
import { ownersOf, type Pod } from './pod.ts';

/**
 * Returns the pods that KubeVirt is moving off the node. It refuses the eviction of a VM's pod, marks the VM for
 * evacuation instead, and ends the pod once the VM has migrated. Pods for hot-plugged volumes end with their VM's pod.
 */
export async function evacuatingPods(
  pods: readonly Pod[],
  client: KubeClient,
  signal: AbortSignal,
): Promise<readonly Pod[]> {
  const launchers: Pod[] = [];
  for (const pod of pods) {
    const owner = ownersOf(pod).find(({ kind }) => kind === 'VirtualMachineInstance');
    if (owner === undefined) continue;
    const vm = await client.get('kubevirt.io/v1', owner.kind, owner.name, pod.metadata.namespace, signal);
    if (digText(vm, 'status', 'evacuationNodeName') === pod.spec?.nodeName) launchers.push(pod);
  }
  const isAttachment = (pod: Pod) =>
    ownersOf(pod).some(({ kind, name }) =>
      launchers.some(
        ({ metadata }) => kind === 'Pod' && metadata.name === name && metadata.namespace === pod.metadata.namespace,
      ),
    );
  return [...launchers, ...pods.filter(isAttachment)];
}
