import type { Clock } from '../../core/ports.ts';
import type { ClusterConfig, NodeConfig } from '../config/node-config.ts';
import { isSameCertificate, issueLeaf } from '../sim-pki.ts';
import { serveKube } from './kube-server.ts';
import { KubeStore } from './objects/kube-store.ts';

const apiServerPort = 6443;

export interface ApiServer {
  readonly names: readonly string[];
  readonly version: string;
}

export interface Listener {
  close(): Promise<void>;
  /** Closes only the socket. Kubelets are unaffected because they use KubePrism. */
  deafen(): Promise<void>;
}

/** One Kubernetes cluster: its objects and the addresses of its running API servers. */
export class KubernetesPlane {
  readonly store: KubeStore;
  /** All API servers are down, as with expired certificates. Their state remains in etcd. */
  isDown = false;
  readonly #cluster: ClusterConfig;
  readonly #clock: Clock;
  readonly #served = new Map<string, ClusterConfig>();
  #isVipHeld = false;
  /** Without a VIP, the endpoint is taken to be a load balancer in front of all API servers. */
  #hasVip = false;

  constructor(cluster: ClusterConfig, clock: Clock, signal: AbortSignal) {
    this.#cluster = cluster;
    this.#clock = clock;
    this.store = new KubeStore({ clock, signal });
  }

  /** At least one API server is running. */
  get isServed(): boolean {
    return this.#served.size > 0;
  }

  /** Whether the config's endpoint is served and accepts its CA and bootstrap token. */
  admits({ cluster }: NodeConfig): boolean {
    const server =
      this.#served.get(`${cluster.endpoint.hostname}:${cluster.endpoint.port === '' ? 443 : cluster.endpoint.port}`) ??
      (this.#hasVip
        ? undefined
        : [...this.#served.values()].find(({ endpoint }) => endpoint.href === cluster.endpoint.href));
    const trusts = (one: ClusterConfig, other: ClusterConfig) =>
      one.trusted.some((crt) => isSameCertificate(crt, other.ca.crt));
    return (
      server !== undefined &&
      cluster.token === this.#cluster.token &&
      trusts(server, cluster) &&
      trusts(cluster, server)
    );
  }

  /** Acquires the VIP if it is free. Closing the returned listener releases it. */
  async takeVip(config: NodeConfig, as: ApiServer): Promise<Listener | undefined> {
    if (config.vip === undefined || this.#isVipHeld) return undefined;
    this.#isVipHeld = true;
    const server = await this.serve(config, config.vip, as);
    return {
      ...server,
      close: async () => {
        await server.close();
        this.#isVipHeld = false;
      },
    };
  }

  /** Starts an API server on this address, with a certificate issued by the cluster CA. */
  async serve({ cluster, vip }: NodeConfig, address: string, { names, version }: ApiServer): Promise<Listener> {
    this.#hasVip ||= vip !== undefined;
    const { cert, key } = await issueLeaf(
      { cert: cluster.ca.crt, key: cluster.ca.key ?? '' },
      { subject: { CN: 'kube-apiserver', O: 'kube-master' }, usage: 'server', names, hours: 8760 },
      this.#clock,
    );
    const server = await serveKube(this.store, {
      address,
      port: apiServerPort,
      clientCaPem: cluster.trusted.join('\n'),
      certPem: cert,
      keyPem: key,
      version,
    });
    const endpoint = `${address}:${apiServerPort}`;
    this.#served.set(endpoint, cluster);
    let closed: Promise<void> | undefined;
    const deafen = () => (closed ??= server.close());
    return {
      deafen,
      close: async () => {
        this.#served.delete(endpoint);
        await deafen();
      },
    };
  }
}
