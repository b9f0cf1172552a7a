import { digList, digText, type KubeClient, type KubeObject } from '../../cluster/index.ts';
import type { NodeHost } from '../../node-agent/node-host.ts';
import { runNodeCommand } from '../../node-agent/run-node-command.ts';
import type { SimLinstor } from '../../simulator/linstor/sim-linstor.ts';

/**
 * A fake Kubernetes with these objects, whose pods complete immediately. The node agent runs against its node's fake
 * disks, and a reader pod returns what was written.
 */
export function storageCluster(
  objects: KubeObject[],
  linstor: SimLinstor,
  worldOf: (node: string) => NodeHost,
): KubeClient {
  const find = (kind: string, name: string) => objects.find((one) => one.kind === kind && one.metadata.name === name);
  const sendRequest = (method: string, path: string, body = {}) => {
    const response = linstor.answer(method, path.slice(1), JSON.stringify(body));
    if (response === undefined) throw new Error(`LINSTOR has no ${method} ${path}`);
    return { isAccepted: response.status < 300, answer: JSON.parse(JSON.stringify(response.answer)) as unknown };
  };
  const client: Partial<KubeClient> = {
    list: async (_version, kind) => objects.filter((one) => one.kind === kind),
    get: async (_version, kind, name) => find(kind, name),
    async apply(object) {
      const { kind, metadata } = object;
      if (kind === 'Pod' && find(kind, metadata.name) !== undefined)
        throw new Error(`${metadata.name} cannot be changed`);
      const made = { ...object, metadata: { ...metadata, uid: metadata.name }, status: { phase: 'Succeeded' } };
      objects.push(made);
      return made;
    },
    async delete(_version, kind, name) {
      const found = find(kind, name);
      if (found !== undefined) objects.splice(objects.indexOf(found), 1);
    },
    async readLog(name) {
      const pod = find('Pod', name);
      const [order] = digList(digList(pod, 'spec', 'containers')[0], 'args');
      if (typeof order !== 'string') return name.replace('reader', 'writer');
      return JSON.stringify(await runNodeCommand(worldOf(digText(pod, 'spec', 'nodeName') ?? ''), order));
    },
    getFromService: async ({ path }) => sendRequest('GET', path).answer,
    sendToService: async ({ path }, { method = 'POST', body }) => sendRequest(method, path, body),
  };
  return client as KubeClient;
}
