import { connectKube, type KubeObject } from '../../cluster/index.ts';
import type { Clock, Random } from '../../core/ports.ts';
import { createAdminKubeconfig, type TalosSecrets } from '../../talos/index.ts';
import { queryAny } from '../access/query-any.ts';

export interface KubernetesObjects {
  readonly nodes: readonly KubeObject[];
  /** Deployments, StatefulSets and DaemonSets. */
  readonly workloads: readonly KubeObject[];
}

/** Lists nodes and workloads at the first API server that responds. Faults: those of the Kubernetes client. */
export async function readKubernetes(
  servers: readonly [string, ...string[]],
  secrets: TalosSecrets,
  ports: { readonly clock: Clock; readonly random: Random },
): Promise<KubernetesObjects> {
  const kubeconfig = await createAdminKubeconfig(secrets, { cluster: 'adopt', endpoint: servers[0], hours: 1 }, ports);
  const clients = [...new Set(servers)].map((server) => connectKube(kubeconfig, server));
  const finished = new AbortController();
  try {
    const { client, nodes } = await queryAny(clients, async (one) => ({
      client: one,
      nodes: await one.list('v1', 'Node', undefined, finished.signal),
    }));
    const kinds = ['Deployment', 'StatefulSet', 'DaemonSet'];
    return { nodes, workloads: (await Promise.all(kinds.map((kind) => client.list('apps/v1', kind)))).flat() };
  } finally {
    finished.abort();
    await Promise.all(clients.map((client) => client.close()));
  }
}
