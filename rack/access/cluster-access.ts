import type { KubeClient } from '../../cluster/index.ts';
import { defineFault } from '../../core/fault.ts';
import type { Files } from '../../core/ports.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { TalosClient, TalosPool } from '../../talos/index.ts';
import type { ClusterSecrets } from '../memory/secrets/cluster-secrets.ts';
import type { AccessFiles } from './access-files.ts';
import { type EtcdCluster, queryEtcdCluster } from './etcd-cluster.ts';
import { KubeClients } from './kube-clients.ts';
import { rackPool } from './rack-pool.ts';
import type { TemporaryKubeconfig } from './temporary-kubeconfig.ts';

/** Connects to the cluster with the kubeconfig that an earlier step wrote. */
export type UseKube = <T>(use: (kube: KubeClient) => Promise<T>) => Promise<T>;

/** Clients for a running cluster: the Talos API of each machine, etcd status, and the Kubernetes API. */
export interface ClusterAccess {
  readonly talos: <T>(entry: MachineSpec, use: (client: TalosClient) => Promise<T>) => Promise<T>;
  readonly etcdCluster: (entries: readonly MachineSpec[], signal: AbortSignal) => Promise<EtcdCluster>;
  readonly kube: UseKube;
  /** For requests about any kind, such as the Talos bootstrap manifests, where `kube` lacks the permission. */
  readonly adminKube?: UseKube;
  /** Connects to the API server of one control plane, bypassing the VIP. */
  readonly kubeAt: <T>(entry: MachineSpec, use: (kube: KubeClient) => Promise<T>) => Promise<T>;
}

export const noCluster = defineFault<{ rack: string }>('installer/no-cluster', {
  kind: 'operator',
  exitCode: 4,
  title: ({ rack }) => `Cluster ${rack} is not in the journal and was not found on the machines`,
  state: () => 'Nothing was started.',
  remedy: () =>
    'If it exists, import its secrets (rackwright secrets import) and check that a node is reachable, or run rackwright adopt if other tools set it up. Otherwise run rackwright up to install it.',
});

const noKubeconfig = defineFault<{ path: string }>('installer/no-kubeconfig', {
  kind: 'environment',
  title: ({ path }) => `kubeconfig ${path} does not exist yet`,
  state: () => 'No request was sent to Kubernetes.',
  remedy: () =>
    'Run the same command again: the file is written once etcd is bootstrapped. If it was lost, generate a new one with rackwright kubeconfig.',
});

const noKubernetesCredentials = defineFault<{ path: string }>('rack/no-kubernetes-credentials', {
  kind: 'operator',
  exitCode: 4,
  title: ({ path }) =>
    `Kubernetes cannot be queried: ${path} does not exist, and only os:admin can get a kubeconfig from Talos`,
  state: () => 'No request was sent to Kubernetes.',
  remedy: ({ path }) => `Save a kubeconfig of the cluster as ${path}, or use a talosconfig with the role os:admin.`,
});

export const noKeys = defineFault<{ path: string }>('installer/no-keys', {
  kind: 'environment',
  title: ({ path }) => `Cluster secrets ${path} do not exist`,
  state: () => 'Nothing was sent to the machine.',
  remedy: () =>
    'For an existing cluster, import them with rackwright secrets import. For a new one, rackwright up generates them.',
});

/** Connections are reused between calls, and close by themselves when they are idle. */
export function clusterAccess({
  spec,
  secrets,
  accessFiles,
  files,
  fallback,
  pool = rackPool(spec, secrets),
}: {
  readonly spec: RackSpec;
  readonly secrets: ClusterSecrets;
  readonly accessFiles: AccessFiles;
  readonly files: Pick<Files, 'readText'>;
  /** Used if there is no kubeconfig next to the rack file. */
  readonly fallback?: TemporaryKubeconfig;
  readonly pool?: TalosPool;
}): ClusterAccess {
  const controlPlanes = spec.machines.filter((entry) => entry.role === 'controlplane');
  const talos: ClusterAccess['talos'] = async (entry, use) => {
    const keys = await secrets.keys();
    if (keys === undefined) throw noKeys({ path: secrets.path });
    const client = pool.connect({ address: entry.address, keys });
    return use(client).finally(() => client.close());
  };
  const kubeClients = new KubeClients();
  const withKube = async <T>(at: string | undefined, use: (kube: KubeClient) => Promise<T>): Promise<T> => {
    const text = (await files.readText(accessFiles.kubeconfig)) ?? (await fallback?.());
    if (text === undefined)
      throw (secrets.login() === undefined ? noKubeconfig : noKubernetesCredentials)({ path: accessFiles.kubeconfig });
    return use(kubeClients.get(text, at));
  };
  return {
    talos,
    etcdCluster: (entries, signal) => queryEtcdCluster(entries, talos, signal, controlPlanes),
    kube: (use) => withKube(undefined, use),
    kubeAt: ({ address }, use) => withKube(`https://${address}:6443`, use),
  };
}
