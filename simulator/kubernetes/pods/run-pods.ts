import { digList, digText } from '../../../cluster/kube/kube-object.ts';
import { runNodeCommand } from '../../../node-agent/run-node-command.ts';
import { nodePrograms } from '../../node/node-programs.ts';
import type { TalosNode } from '../../node/talos-node.ts';
import type { KubeStore } from '../objects/kube-store.ts';
import { runOnFiles } from './pod-files.ts';

/** Runs the node's run-to-completion pods and records their output and exit code. Other pods get no status. */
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
    // The pod may have been deleted in the meantime.
    if (store.find('v1', 'Pod', name, namespace)?.metadata.uid === uid) store.put({ ...pod, status }, 'kubelet');
    // Talos rescans disks that were written.
    node.change({});
  }
}

/** Runs the real node agent code against the simulated disks. Other images are not supported. */
async function runImage(node: TalosNode, container: unknown) {
  const image = digText(container, 'image') ?? '';
  if (!/\/node-agent[:@]/.test(image)) return { exitCode: 127, printed: `image ${image} is not simulated` };
  const [order] = digList(container, 'args');
  try {
    const answer = await runNodeCommand(nodePrograms(node.host.disks), String(order));
    return { exitCode: 0, printed: `${JSON.stringify(answer)}\n` };
  } catch (thrown) {
    return { exitCode: 1, printed: `${JSON.stringify({ failed: String(thrown) })}\n` };
  }
}
