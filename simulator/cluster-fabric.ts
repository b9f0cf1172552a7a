import type { Clock } from '../core/ports.ts';
import type { NodeConfig } from './config/node-config.ts';
import { type EtcdCluster, EtcdClusters, type EtcdSnapshot } from './etcd/sim-etcd.ts';
import { KubernetesPlane } from './kubernetes/cluster-kubernetes.ts';
import type { KubeSnapshot } from './kubernetes/objects/kube-ledger.ts';
import type { KubeStore } from './kubernetes/objects/kube-store.ts';
import type { SeededRandom } from './seeded-random.ts';
import { type Identity, isSameCertificate, issueLeaf } from './sim-pki.ts';
import { pace } from './time/pace.ts';

/** Runs a cluster's simulated controllers, from the start of its first API server until the signal aborts. */
export type StartControllers = (store: KubeStore, signal: AbortSignal) => void;

/** A control plane that was asked to go down, with the state of etcd at that moment. */
export interface Departure {
  readonly hostname: string;
  /** Other members that were down already. */
  readonly othersDown: readonly string[];
}

export interface ClusterSnapshot {
  readonly etcd: EtcdSnapshot;
  readonly kubernetes: KubeSnapshot | undefined;
}

/** The services that configured nodes share: trustd, etcd and Kubernetes. */
export class ClusterFabric {
  readonly etcd: EtcdClusters;
  refusedBootstraps = 0;
  /** Real milliseconds between the operator and the Talos API of every node, and back. */
  roundTrip = 0;
  readonly departures: Departure[] = [];
  readonly #clock: Clock;
  readonly #startControllers: StartControllers;
  readonly #trustds = new Map<() => NodeConfig, Clock>();
  readonly #planes = new Map<bigint, KubernetesPlane>();
  readonly #restored = new Map<bigint, KubeSnapshot | undefined>();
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
    this.etcd = new EtcdClusters(options.random);
  }

  /** Records that a control plane received a reboot, shutdown or reset request. */
  noteDeparture(hostname: string, memberId: bigint | undefined): void {
    const cluster = this.etcd.clusters.find(({ members }) => memberId !== undefined && members.has(memberId));
    const others = [...(cluster?.members.values() ?? [])].filter(({ id }) => id !== memberId);
    this.departures.push({ hostname, othersDown: others.filter(({ isUp }) => !isUp).map((one) => one.hostname) });
  }

  /** Registers a control plane's trustd. Call the returned function when it stops. */
  trustdUp(config: () => NodeConfig, clock: Clock): () => void {
    this.#trustds.set(config, clock);
    return () => this.#trustds.delete(config);
  }

  /**
   * Issues a node's API server certificate, dated by the signer's clock. A control plane signs its own. A worker needs
   * the trustd of a control plane with the same CA and token, and gets `undefined` while there is none.
   */
  async serverCertificate(config: NodeConfig, names: readonly string[], clock: Clock): Promise<Identity | undefined> {
    const [signer, signerClock] =
      config.type === 'controlplane'
        ? [config, clock]
        : ([...this.#trustds]
            .map(([now, its]) => [now(), its] as const)
            .find(
              ([other]) =>
                other.token === config.token &&
                config.trusted.some((one) => isSameCertificate(other.machineCa.crt, one)),
            ) ?? []);
    if (signerClock === undefined || signer?.machineCa.key === undefined) return undefined;
    const leafRequest = { subject: { CN: names[0] ?? 'talos' }, usage: 'server', names, hours: 24 } as const;
    return issueLeaf({ cert: signer.machineCa.crt, key: signer.machineCa.key }, leafRequest, signerClock);
  }

  /** The Kubernetes cluster stored in this etcd cluster. The first call creates it. */
  planeOn(cluster: EtcdCluster, config: NodeConfig): KubernetesPlane {
    const known = this.#planes.get(cluster.id);
    if (known !== undefined) return known;
    const plane = new KubernetesPlane(config.cluster, this.#clock, this.#signal);
    const restored = this.#restored.get(cluster.id);
    if (restored !== undefined) plane.store.restore(restored);
    this.#startControllers(plane.store, this.#signal);
    this.#planes.set(cluster.id, plane);
    return plane;
  }

  snapshot(): readonly ClusterSnapshot[] {
    return this.etcd.clusters.map((one) => ({
      etcd: one.snapshot(),
      kubernetes: this.#planes.get(one.id)?.store.snapshot(),
    }));
  }

  /** Adds a stopped cluster. Its objects are loaded when its first API server starts. */
  restore({ etcd, kubernetes }: ClusterSnapshot): void {
    this.etcd.restore(etcd);
    this.#restored.set(etcd.id, kubernetes);
  }

  /** Raises the NOSPACE alarm on every etcd member. */
  fillEtcd(): void {
    for (const { members, alarms } of this.etcd.clusters)
      for (const memberId of members.keys()) alarms.push({ memberId, alarm: 'NOSPACE' });
  }

  /** Stops or restarts all Kubernetes API servers, leaving etcd running. Resolves when the change has taken effect. */
  async setKubernetes(state: 'up' | 'down'): Promise<void> {
    const planes = [...this.#planes.values()];
    for (const plane of planes) plane.isDown = state === 'down';
    while (planes.some(({ isServed }) => isServed === (state === 'down'))) await this.#clock.sleep(pace.lookAgain);
  }

  /** Carries the Kubernetes state over to an etcd cluster that was restored from a snapshot. */
  restorePlane(from: bigint, to: bigint): void {
    const plane = this.#planes.get(from);
    if (plane !== undefined) this.#planes.set(to, plane);
  }

  /** The Kubernetes cluster that a kubelet with this config can reach and join, if any. */
  planeFor(config: NodeConfig): KubernetesPlane | undefined {
    return [...this.#planes.values()].find((plane) => plane.admits(config));
  }
}
