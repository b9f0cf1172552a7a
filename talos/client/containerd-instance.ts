import { ContainerDriver, ContainerdNamespace } from '../gen/common/common_pb.ts';

/**
 * The separate image stores of a machine: `system` for Talos itself (upgrades), `cri` for Kubernetes, and `inmem`
 * before the install.
 */
export type ContainerdInstance = 'system' | 'cri' | 'inmem';

export const containerdInstances = {
  system: { driver: ContainerDriver.CRI, namespace: ContainerdNamespace.NS_SYSTEM },
  cri: { driver: ContainerDriver.CRI, namespace: ContainerdNamespace.NS_CRI },
  inmem: { driver: ContainerDriver.CONTAINERD, namespace: ContainerdNamespace.NS_SYSTEM },
} as const satisfies Record<ContainerdInstance, unknown>;
