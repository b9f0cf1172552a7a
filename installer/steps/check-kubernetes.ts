import {
  daemonSetReadiness,
  deploymentReadiness,
  internalAddresses,
  isSchedulable,
  type KubeObject,
  nodeReadiness,
} from '../../cluster/index.ts';
import { faultFrom } from '../../core/fault.ts';
import { blocked, done, type Step, type Verdict } from '../../core/plan/step.ts';
import type { MachineSpec, RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { isRefused } from '../../core/values/is-refused.ts';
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
      kube(async (client) => ((await client.readyz(signal)) ? done : blocked('reachable but not ready'))).catch(
        (thrown: unknown) => {
          if (isRefused(faultFrom(thrown))) return blocked('kube-apiserver is not listening yet');
          throw thrown;
        },
      ),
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

export interface CheckSystemPods {
  readonly kube: UseKube;
  /** The objects that Talos creates from its bootstrap manifests. Those that the config disables are not among them. */
  readonly bootstrapObjects: (signal: AbortSignal) => Promise<readonly KubeObject[]>;
  readonly after: readonly string[];
}

const systemWorkloads = [
  ['DaemonSet', 'kube-flannel'],
  ['DaemonSet', 'kube-proxy'],
  ['Deployment', 'coredns'],
] as const;

/**
 * Waits for what Talos deploys with its built-in CNI: flannel, kube-proxy and CoreDNS, unless the config disables them.
 * CoreDNS is not waited for while no node is schedulable.
 */
export function checkSystemPods({ kube, bootstrapObjects, after }: CheckSystemPods): Step {
  return {
    id: 'system-pods',
    title: 'Wait for kube-proxy, CoreDNS and the CNI to be ready',
    after,
    timeout: minutes(15),
    check: async (past, signal) => {
      // Talos creates the objects one by one, and a node can be Ready before the last. One that is missing after this
      // step has passed once was deleted by the operator.
      const expected = past.confirmed ? [] : await bootstrapObjects(signal);
      return kube(async (client) => {
        for (const [kind, name] of systemWorkloads) {
          const live = await client.get('apps/v1', kind, name, 'kube-system', signal);
          if (live === undefined) {
            if (!expected.some((object) => object.kind === kind && object.metadata.name === name)) continue;
            return blocked(`${kind} kube-system/${name}: not created by Talos yet`);
          }
          const readiness = kind === 'DaemonSet' ? daemonSetReadiness(live) : deploymentReadiness(live);
          if (readiness.kind === 'ready') continue;
          if (kind === 'DaemonSet') return blocked(readiness.reason);
          const nodes = await client.list('v1', 'Node', undefined, signal);
          if (nodes.some((node) => isSchedulable(node))) return blocked(readiness.reason);
        }
        return done;
      });
    },
  };
}
