import { digList, digText } from '../../../cluster/kube/kube-object.ts';
import { carryOut } from '../../../node-agent/carry-out.ts';
import { nodePrograms } from '../../node/node-programs.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import type { KubeStore } from '../objects/kube-store.ts';
import { runOnFiles } from './pod-files.ts';

/**
 * What the kubelet does with pods of its node that are to end: each program runs, prints, and is over. Of the others nobody writes a status
 * here.
 */
export async function runPods(node: TalosNode, store: KubeStore): Promise<void> {
  for (const pod of store.all('v1', 'Pod')) {
    const isOurs = digText(pod, 'spec', 'nodeName') === node.hostname;
    const hasEnded = digText(pod, 'status', 'phase') !== undefined;
    const isToEnd = ['Never', 'OnFailure'].includes(digText(pod, 'spec', 'restartPolicy') ?? '');
    if (!isOurs || hasEnded || !isToEnd) continue;
    const [container] = digList(pod, 'spec', 'containers');
    const command = digList(container, 'command').map(String);
    const { exitCode, printed } =
      command.length > 0 ? runOnFiles(store, pod, command) : await runImage(node, container);
    const { uid = '' } = pod.metadata;
    store.workloads.printed.set(uid, printed);
    const status = {
      phase: exitCode === 0 ? 'Succeeded' : 'Failed',
      containerStatuses: [{ name: digText(container, 'name'), state: { terminated: { exitCode } } }],
    };
    const { name, namespace } = pod.metadata;
    // It may have been deleted meanwhile.
    if (store.find('v1', 'Pod', name, namespace)?.metadata.uid === uid) store.put({ ...pod, status }, 'kubelet');
    // Talos looks at disks that were written.
    node.change({});
  }
}

/** Of the node agent the very code, on the disks of the simulated machine. */
async function runImage(node: TalosNode, container: unknown) {
  const image = digText(container, 'image') ?? '';
  if (!/\/node-agent[:@]/.test(image)) return { exitCode: 127, printed: `nobody here knows ${image}` };
  const [order] = digList(container, 'args');
  try {
    const answer = await carryOut(nodePrograms(node.host.disks), String(order));
    return { exitCode: 0, printed: `${JSON.stringify(answer)}\n` };
  } catch (thrown) {
    return { exitCode: 1, printed: `${JSON.stringify({ failed: String(thrown) })}\n` };
  }
}
