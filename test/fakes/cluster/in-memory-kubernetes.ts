import type { KubeClient, KubeObject } from '../../../cluster/index.ts';
import { SimLinstor } from '../../../simulator/linstor/sim-linstor.ts';
import { nodePrograms } from '../../../simulator/node/node-programs.ts';
import { storageCluster } from '../storage-cluster.ts';
import type { InMemoryMachines } from './in-memory-machines.ts';

/** A fake Kubernetes with nodes but no pods. A running machine with a config registers immediately. */
export class InMemoryKubernetes {
  readonly linstor: SimLinstor;
  readonly client: KubeClient;
  /** Its objects other than nodes. */
  readonly objects: KubeObject[] = [];
  readonly #specs = new Map<string, unknown>();
  readonly #machines: InMemoryMachines;

  constructor(machines: InMemoryMachines, hasLinstor: boolean) {
    this.#machines = machines;
    const find = (_version: string, _kind: string, name: string) =>
      this.nodes().find(({ metadata }) => metadata.name === name);
    const change = async (node: KubeObject) => {
      this.#specs.set(node.metadata.name, node['spec']);
      return node;
    };
    this.linstor = new SimLinstor([], { all: () => this.nodes(), find });
    const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'linstor-controller' } };
    if (hasLinstor) this.objects.push(service);
    const rest = storageCluster(this.objects, this.linstor, () => nodePrograms([]));
    this.client = {
      ...{ ...rest, apply: change },
      change: (node) => change(node).then(() => undefined),
      readyz: async () => machines.etcd.hasQuorum,
      podsOn: async () => [],
      list: async (version, kind) => (kind === 'Node' ? this.nodes() : rest.list(version, kind)),
      get: async (version, kind, name) => find(version, kind, name),
      delete: async (_version, _kind, name) => void this.#specs.delete(name),
    };
  }

  nodes(): KubeObject[] {
    const running = this.#machines.all.flatMap(({ isOn, config }) => (isOn && config ? [config.name] : []));
    for (const name of running) if (!this.#specs.has(name)) this.#specs.set(name, {});
    return [...this.#specs].map(([name, spec]) => ({
      ...{ apiVersion: 'v1', kind: 'Node', metadata: { name }, spec },
      status: { conditions: [{ type: 'Ready', status: running.includes(name) ? 'True' : 'Unknown' }] },
    }));
  }
}
