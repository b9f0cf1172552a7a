import type { TalosNode } from './talos-node.ts';

/** A process on a node, as the process, container and socket listings report it. */
export interface NodeProcess {
  readonly pid: number;
  /** The service name. */
  readonly name: string;
  readonly executable: string;
  /** The container image; absent for a service that runs on the host. */
  readonly image?: string;
  /** Listening TCP ports. */
  readonly ports: readonly number[];
  readonly memoryBytes: number;
}

interface Program extends Omit<NodeProcess, 'pid' | 'name' | 'image'> {
  readonly image?: (node: TalosNode) => string;
}

const MiB = 2 ** 20;

/** The services of Talos that are processes. */
const programs: Readonly<Record<string, Program>> = {
  machined: { executable: '/sbin/init', ports: [], memoryBytes: 90 * MiB },
  containerd: { executable: '/bin/containerd', ports: [], memoryBytes: 60 * MiB },
  cri: { executable: '/bin/containerd', ports: [], memoryBytes: 90 * MiB },
  udevd: { executable: '/sbin/systemd-udevd', ports: [], memoryBytes: 8 * MiB },
  apid: { executable: '/apid', ports: [50_000], memoryBytes: 40 * MiB },
  trustd: { executable: '/trustd', ports: [50_001], memoryBytes: 20 * MiB },
  etcd: {
    executable: '/usr/local/bin/etcd',
    image: () => 'registry.k8s.io/etcd:v3.6.12',
    ports: [2379, 2380],
    memoryBytes: 150 * MiB,
  },
  kubelet: {
    executable: '/usr/local/bin/kubelet',
    image: ({ config }) => `ghcr.io/siderolabs/kubelet:${config?.kubernetesVersion ?? ''}`,
    ports: [10_250],
    memoryBytes: 100 * MiB,
  },
};

/** The processes of the running services. The first is machined, with PID 1. */
export function processesOf(node: TalosNode): readonly NodeProcess[] {
  return Object.entries(programs)
    .filter(([name]) => node.services.get(name)?.state === 'Running')
    .map(([name, { image, ...program }], index) => ({
      ...program,
      name,
      pid: index === 0 ? 1 : 1000 + index * 20,
      ...(image === undefined ? {} : { image: image(node) }),
    }));
}
