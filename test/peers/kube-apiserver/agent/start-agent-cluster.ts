import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { connectKube, dig, digList } from '../../../../cluster/index.ts';
import { parseSecretsFile } from '../../../../talos/index.ts';
import { addAgentKey } from '../../../sim/harness/agent-replicas.ts';
import { expectExit } from '../../../sim/harness/expect-exit.ts';
import type { TestRack } from '../../../sim/harness/start-test-rack.ts';
import { type ApiServer, startApiServer } from './start-api-server.ts';

/**
 * Installs the rack with the cluster agent in its rack file, and gives it a real API server. The machines stay
 * simulated, but the agent and the command line reach the real Kubernetes.
 */
export async function startAgentCluster(testRack: TestRack, opened: AsyncDisposableStack): Promise<ApiServer> {
  await addAgentKey(testRack, {});
  expectExit(await testRack.up(), 0);
  expectExit(await testRack.run(['secrets', 'export', 'secrets.yaml'], { isPlain: true }), 0);
  const api = await startApiServer(opened, parseSecretsFile((await testRack.file('secrets.yaml')).text).kubernetesCa);
  await registerKubelets((await testRack.file('demo.kubeconfig')).text, api);
  await writeFile(join(testRack.folder, 'demo.kubeconfig'), api.kubeconfig);
  return api;
}

/** Creates the Nodes and the mirror pods of the simulated cluster, as their kubelets would. */
async function registerKubelets(simulatedKubeconfig: string, { post, setStatus }: ApiServer): Promise<void> {
  const simulated = connectKube(simulatedKubeconfig);
  const [nodes, pods] = await Promise.all([simulated.list('v1', 'Node'), simulated.list('v1', 'Pod', 'kube-system')]);
  await simulated.close();
  const conditions = [{ type: 'Ready', status: 'True' }];
  for (const node of nodes) {
    const status = { conditions, nodeInfo: { kubeletVersion: dig(node, 'status', 'nodeInfo', 'kubeletVersion') } };
    await post('/api/v1/nodes', { apiVersion: 'v1', kind: 'Node', metadata: { name: node.metadata.name }, status });
  }
  for (const pod of pods.filter(({ metadata }) => /^kube-(apiserver|controller|scheduler)/.test(metadata.name))) {
    const { name } = pod.metadata;
    const path = '/api/v1/namespaces/kube-system/pods';
    const containers = digList(pod, 'spec', 'containers').map((one) => ({ name: 'main', image: dig(one, 'image') }));
    const metadata = { name, annotations: { ...pod.metadata.annotations, 'kubernetes.io/config.mirror': name } };
    const spec = { nodeName: dig(pod, 'spec', 'nodeName'), containers };
    await post(path, { apiVersion: 'v1', kind: 'Pod', metadata, spec });
    await setStatus(`${path}/${name}`, { phase: 'Running', conditions });
  }
}
