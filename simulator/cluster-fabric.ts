import type { Clock } from '../core/ports.ts';
import type { NodeConfig } from './config/node-config.ts';
import { type EtcdCluster, EtcdWorld } from './etcd/sim-etcd.ts';
import { KubernetesPlane } from './kubernetes/cluster-kubernetes.ts';
import type { KubeStore } from './kubernetes/objects/kube-store.ts';
import type { SeededRandom } from './seeded-random.ts';
import { type Identity, isSameCertificate, issueLeaf } from './sim-pki.ts';
import { pace } from './time/pace.ts';

/** What plays the controllers of a cluster, from its first API server until the signal. */
export type StartControllers = (store: KubeStore, signal: AbortSignal) => void;

/** A control plane that was told to go down, and what that took from its etcd. */
export interface Departure {
  readonly hostname: string;
  /** Other members that were down already. */
  readonly othersDown: readonly string[];
}

/** What the nodes of the rack are to each other once they are configured: trustd, etcd and Kubernetes. */
export class ClusterFabric {
  readonly etcd: EtcdWorld;
  refusedBootstraps = 0;
  readonly departures: Departure[] = [];
  readonly #clock: Clock;
  readonly #startControllers: StartControllers;
  readonly #trustds = new Map<() => NodeConfig, Clock>();
  readonly #planes = new Map<bigint, KubernetesPlane>();
  readonly #signal: AbortSignal;

  constructor(options: {
    readonly clock: Clock;
    readonly random: SeededRandom;
    readonly signal: AbortSignal;
    readonly startControllers: StartControllers;
  }) {
    this.#clock = options.clock;
    this.#signal = options.signal;
    this.#startControllers = options.startControllers;
    this.etcd = new EtcdWorld(options.random);
  }

  /** Somebody has told this control plane over its API to reboot, to shut down, or to be reset. */
  noteDeparture(hostname: string, memberId: bigint | undefined): void {
    const cluster = this.etcd.clusters.find(({ members }) => memberId !== undefined && members.has(memberId));
    const others = [...(cluster?.members.values() ?? [])].filter(({ id }) => id !== memberId);
    this.departures.push({ hostname, othersDown: others.filter(({ isUp }) => !isUp).map((one) => one.hostname) });
  }

  /** A control plane's trustd answers from now on; call the returned function when it goes down. */
  trustdUp(config: () => NodeConfig, clock: Clock): () => void {
    this.#trustds.set(config, clock);
    return () => this.#trustds.delete(config);
  }

  /**
   * The certificate that a node serves its API with. A control plane signs its own; a worker sends a request to the
   * trustd of a control plane, which must share the CA and the token: `undefined` while there is none. Who signs it dates it.
   */
  async serverCertificate(config: NodeConfig, names: readonly string[], clock: Clock): Promise<Identity | undefined> {
    const [signer, dater] =
      config.type === 'controlplane'
        ? [config, clock]
        : ([...this.#trustds]
            .map(([now, its]) => [now(), its] as const)
            .find(
              ([other]) =>
                other.token === config.token &&
                config.trusted.some((one) => isSameCertificate(other.machineCa.crt, one)),
            ) ?? []);
    if (dater === undefined || signer?.machineCa.key === undefined) return undefined;
    const wish = { subject: { CN: names[0] ?? 'talos' }, usage: 'server', names, hours: 24 } as const;
    return issueLeaf({ cert: signer.machineCa.crt, key: signer.machineCa.key }, wish, dater);
  }

  /** The Kubernetes whose state is in this etcd cluster; it begins with the first control plane that asks. */
  planeOn(cluster: EtcdCluster, config: NodeConfig): KubernetesPlane {
    const known = this.#planes.get(cluster.id);
    if (known !== undefined) return known;
    const plane = new KubernetesPlane(config.cluster, this.#clock, this.#signal);
    this.#startControllers(plane.store, this.#signal);
    this.#planes.set(cluster.id, plane);
    return plane;
  }

  /** etcd has reached its quota on every member. */
  fillEtcd(): void {
    for (const { members, alarms } of this.etcd.clusters)
      for (const memberId of members.keys()) alarms.push({ memberId, alarm: 'NOSPACE' });
  }

  /** No Kubernetes API answers from now on, or all do again; etcd goes on. Resolves when that is so. */
  async setKubernetes(state: 'up' | 'down'): Promise<void> {
    const planes = [...this.#planes.values()];
    for (const plane of planes) plane.isDown = state === 'down';
    while (planes.some(({ isServed }) => isServed === (state === 'down'))) await this.#clock.sleep(pace.lookAgain);
  }

  /** An etcd cluster made from a snapshot of another one holds the same Kubernetes. */
  restorePlane(from: bigint, to: bigint): void {
    const plane = this.#planes.get(from);
    if (plane !== undefined) this.#planes.set(to, plane);
  }

  /** The Kubernetes that a kubelet with this config reaches and is let into; `undefined` while there is none. */
  planeFor(config: NodeConfig): KubernetesPlane | undefined {
    return [...this.#planes.values()].find((plane) => plane.admits(config));
  }
}
