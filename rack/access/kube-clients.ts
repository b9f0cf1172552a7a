import { connectKube, type KubeClient } from '../../cluster/index.ts';

/** One Kubernetes client per API server, so that requests share its connections and its discovery of kinds. */
export class KubeClients {
  readonly #clients = new Map<string | undefined, { readonly kubeconfig: string; readonly client: KubeClient }>();

  /**
   * `at` is as in `connectKube`. A changed kubeconfig, as in a CA rotation, gives a new client. The old one finishes
   * its requests, and its connections then time out.
   */
  get(kubeconfig: string, at?: string): KubeClient {
    const known = this.#clients.get(at);
    if (known?.kubeconfig === kubeconfig) return known.client;
    const client = connectKube(kubeconfig, at);
    this.#clients.set(at, { kubeconfig, client });
    return client;
  }
}
