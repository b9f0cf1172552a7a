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
  /** Node annotations by name. An apply replaces the applied ones, and leaves those of merge patches. */
  readonly #applied = new Map<string, object | undefined>();
  readonly #patched = new Map<string, object>();
  readonly #machines: InMemoryMachines;

  constructor(machines: InMemoryMachines, hasLinstor: boolean) {
    this.#machines = machines;
    const find = (_version: string, _kind: string, name: string) =>
      this.nodes().find(({ metadata }) => metadata.name === name);
    const apply = async (node: KubeObject) => {
      this.#specs.set(node.metadata.name, node['spec']);
      this.#applied.set(node.metadata.name, node.metadata.annotations);
      return node;
    };
    const change = async ({ metadata: { name, annotations }, ...node }: KubeObject) => {
      if (node['spec'] !== undefined) this.#specs.set(name, node['spec']);
      const merged = Object.entries<string | null>({ ...this.#patched.get(name), ...annotations });
      this.#patched.set(name, Object.fromEntries(merged.filter(([, value]) => value !== null)));
    };
    this.linstor = new SimLinstor([], { all: () => this.nodes(), find });
    const service = { apiVersion: 'v1', kind: 'Service', metadata: { name: 'linstor-controller' } };
    if (hasLinstor) this.objects.push(service);
    const rest = storageCluster(this.objects, this.linstor, () => nodePrograms([]));
    this.client = {
      ...rest,
      apply,
      change,
      readyz: async () => machines.etcd.hasQuorum,
      podsOn: async () => [],
      list: async (version, kind) => (kind === 'Node' ? this.nodes() : rest.list(version, kind)),
      get: async (version, kind, name) => find(version, kind, name),
      delete: async (_version, _kind, name) => {
        for (const byName of [this.#specs, this.#applied, this.#patched]) byName.delete(name);
      },
    };
  }

  nodes(): KubeObject[] {
    const running = this.#machines.all.flatMap(({ isOn, config }) => (isOn && config ? [config.name] : []));
    for (const name of running) if (!this.#specs.has(name)) this.#specs.set(name, {});
    return [...this.#specs].map(([name, spec]) => ({
      apiVersion: 'v1',
      kind: 'Node',
      metadata: { name, annotations: { ...this.#applied.get(name), ...this.#patched.get(name) } },
      spec,
      status: { conditions: [{ type: 'Ready', status: running.includes(name) ? 'True' : 'Unknown' }] },
    }));
  }
}
