import {
  daemonSetReadiness,
  deploymentReadiness,
  internalAddresses,
  isSchedulable,
  type KubeObject,
  nodeReadiness,
} from '../../cluster/index.ts';
import { blocked, done, type Step, type Verdict } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { minutes } from '../../core/values/millis.ts';
import type { UseKube } from '../../rack/access/cluster-access.ts';

/** Waits until the Kubernetes API reports ready at the cluster endpoint. */
export function checkApi({ kube, after }: { kube: UseKube; after: readonly string[] }): Step {
  return {
    id: 'kubernetes-api',
    title: 'Wait for the Kubernetes API to be ready',
    after,
    timeout: minutes(15),
    check: (_past, signal) =>
      kube(async (client) => ((await client.readyz(signal)) ? done : blocked('reachable but not ready'))),
  };
}

/**
 * Waits until each machine is registered as a node with its own address, and is Ready unless Flux has yet to install
 * the CNI. Schedulability is not checked, because a cordoned node is still healthy.
 */
export function checkNodes({
  kube,
  spec,
  machines = spec.machines,
  after,
}: {
  kube: UseKube;
  spec: RackSpec;
  /** Default: all machines in the rack file. */
  machines?: readonly MachineSpec[];
  after: readonly string[];
}): Step {
  const names = machines.map((machine) => machine.name);
  return {
    id: 'nodes',
    title: `Wait for ${names.length === 1 ? (names[0] ?? '') : `all ${names.length} nodes`} to be registered${spec.cluster.cni === 'none' ? '' : ' and Ready'}`,
    after,
    timeout: minutes(15),
    check: (_past, signal) =>
      kube(async (client) => {
        const nodes = await client.list('v1', 'Node', undefined, signal);
        const missing = names.filter((name) => !nodes.some((node) => node.metadata.name === name));
        if (missing.length > 0) return blocked(`not registered yet: ${missing.join(', ')}`);
        for (const { name, address } of spec.cluster.kubeletSubnets === undefined ? machines : []) {
          const node = nodes.find(({ metadata }) => metadata.name === name);
          const own = node === undefined ? [] : internalAddresses(node);
          if (!own.includes(address)) {
            return blocked(`${name} is registered with ${own.join(', ') || 'no address'}, not with ${address}`);
          }
        }
        return spec.cluster.cni === 'none' ? done : allReady(nodes, names);
      }),
  };
}

/** Waits until all nodes are Ready, after the CNI has been installed. */
export function checkNodesReady({
  kube,
  spec,
  after,
}: {
  kube: UseKube;
  spec: RackSpec;
  after: readonly string[];
}): Step {
  const names = spec.machines.map(({ name }) => name);
  return {
    id: 'nodes-ready',
    title:
      names.length === 1 ? `Wait for ${names[0] ?? ''} to be Ready` : `Wait for all ${names.length} nodes to be Ready`,
    after,
    timeout: minutes(15),
    check: (_past, signal) =>
      kube(async (client) => allReady(await client.list('v1', 'Node', undefined, signal), names)),
  };
}

function allReady(nodes: readonly KubeObject[], names: readonly string[]): Verdict {
  for (const node of nodes.filter((one) => names.includes(one.metadata.name))) {
    const readiness = nodeReadiness(node);
    if (readiness.kind !== 'ready') return blocked(readiness.reason);
  }
  return done;
}

/**
 * Waits for what Talos deploys with its built-in CNI: flannel, kube-proxy and CoreDNS, unless the config disables them.
 * CoreDNS is not waited for while no node is schedulable.
 */
export function checkSystemPods({ kube, after }: { kube: UseKube; after: readonly string[] }): Step {
  return {
    id: 'system-pods',
    title: 'Wait for kube-proxy, CoreDNS and the CNI to be ready',
    after,
    timeout: minutes(15),
    check: (_past, signal) =>
      kube(async (client) => {
        const get = (kind: string, name: string) => client.get('apps/v1', kind, name, 'kube-system', signal);
        for (const name of ['kube-flannel', 'kube-proxy']) {
          const daemonSet = await get('DaemonSet', name);
          const is = daemonSet === undefined ? undefined : daemonSetReadiness(daemonSet);
          if (is !== undefined && is.kind !== 'ready') return blocked(is.reason);
        }
        const dns = await get('Deployment', 'coredns');
        const is = dns === undefined ? undefined : deploymentReadiness(dns);
        if (is === undefined || is.kind === 'ready') return done;
        const nodes = await client.list('v1', 'Node', undefined, signal);
        const open = nodes.filter((node) => isSchedulable(node));
        return open.length === 0 ? done : blocked(is.reason);
      }),
  };
}
