import { type KubeClient, type KubeObject, nodeReadiness, readiness } from '../../../cluster/index.ts';
import { faultFromResponse } from '../../../cluster/kube/wire/kube-faults.ts';
import type { Clock } from '../../../core/ports.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../../core/values/millis.ts';
import { runFlux } from '../../../simulator/kubernetes/flux/flux-controllers.ts';
import { KubeError } from '../../../simulator/kubernetes/objects/kube-status.ts';
import { KubeStore } from '../../../simulator/kubernetes/objects/kube-store.ts';

/** How long a pod takes to start, and a controller to reconcile an object. */
const moment = seconds(20);

const inKubeSystem = (kind: string, name: string): KubeObject => ({
  apiVersion: 'apps/v1',
  kind,
  metadata: { name, namespace: 'kube-system' },
  spec: { replicas: 1 },
});

/** The workloads that Talos creates with its built-in CNI. Without it there is only CoreDNS. */
export const systemWorkloads: readonly KubeObject[] = [
  inKubeSystem('DaemonSet', 'kube-flannel'),
  inKubeSystem('DaemonSet', 'kube-proxy'),
  inKubeSystem('Deployment', 'coredns'),
];

/** The simulator's Kubernetes objects and Flux controllers, in-process, for a cluster that is being installed. */
export class InstallingKubernetes {
  /** Every apply, such as `Namespace flux-system`. */
  readonly applies: string[] = [];
  readonly #life = new AbortController();
  readonly #store: KubeStore;
  readonly #clock: Clock;
  readonly #hasCni: boolean;
  #isStarted = false;

  constructor(clock: Clock, hasCni: boolean) {
    this.#clock = clock;
    this.#hasCni = hasCni;
    this.#store = new KubeStore({ clock, signal: this.#life.signal, establishAfter: seconds(5) });
  }

  /** Starts the API server and the controllers, unless they are running. */
  start(): void {
    if (this.#isStarted) return;
    this.#isStarted = true;
    for (const workload of systemWorkloads)
      if (this.#hasCni || workload.kind === 'Deployment') this.#store.put(workload);
    void runFlux(this.#store, { clock: this.#clock, signal: this.#life.signal, moment });
  }

  /** Creates the Node of a machine. It is Ready with the built-in CNI, or once Flux has installed Cilium. */
  register({ name, address }: MachineSpec): void {
    const cilium = this.#store.find('helm.toolkit.fluxcd.io/v2', 'HelmRelease', 'cilium', 'flux-system');
    const isReady = this.#hasCni || (cilium !== undefined && readiness(cilium).kind === 'ready');
    const node = this.#store.find('v1', 'Node', name);
    if (node !== undefined && (nodeReadiness(node).kind === 'ready') === isReady) return;
    const conditions = [{ type: 'Ready', status: isReady ? 'True' : 'False' }];
    const status = { conditions, addresses: [{ type: 'InternalIP', address }] };
    this.#store.put({ apiVersion: 'v1', kind: 'Node', metadata: { name }, status });
  }

  /** A client that calls `beforeWrite`, which may throw, before each apply. */
  client(beforeWrite: () => void): KubeClient {
    const store = this.#store;
    const client: Partial<KubeClient> = {
      readyz: async () => this.#isStarted,
      get: async (apiVersion, kind, name, namespace) => store.find(apiVersion, kind, name, namespace),
      list: async (apiVersion, kind) => store.all(apiVersion, kind),
      apply: async (object) => {
        beforeWrite();
        const what = `${object.kind} ${object.metadata.name}`;
        this.applies.push(what);
        try {
          return store.apply(store.kind(object.apiVersion, object.kind), object, {
            manager: 'rackwright',
            force: true,
          });
        } catch (thrown) {
          if (!(thrown instanceof KubeError)) throw thrown;
          throw faultFromResponse({ server: 'in-process', what, isSecret: false }, thrown.code, thrown);
        }
      },
    };
    return client as KubeClient;
  }

  /** Every object with its generation, which counts the changes of its spec. */
  objects(): readonly string[] {
    return this.#store.kinds
      .flatMap((kind) => this.#store.list(kind))
      .map(({ kind, metadata }) => `${kind} ${metadata.namespace ?? ''}/${metadata.name} ${metadata.generation ?? 0}`)
      .toSorted();
  }

  /** Stops the controllers, which would otherwise keep the virtual clock running. */
  stop(): void {
    this.#life.abort();
  }
}
