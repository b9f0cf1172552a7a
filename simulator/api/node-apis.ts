import type { ClusterFabric } from '../cluster-fabric.ts';
import type { TalosNode } from '../node/talos-node.ts';

/** The Talos API of a node. */
export interface NodeApi {
  readonly node: TalosNode;
  /** False in maintenance mode. */
  readonly hasClusterCertificate: boolean;
  /** Aborted when the API goes down. */
  readonly gone: AbortSignal;
}

const racks = new WeakMap<ClusterFabric, Set<NodeApi>>();

/** Registers a node's API as reachable until `api.gone` aborts. */
export function registerNodeApi(api: NodeApi): void {
  const { fabric } = api.node.host;
  const apis = racks.get(fabric) ?? new Set();
  racks.set(fabric, apis.add(api));
  api.gone.addEventListener('abort', () => apis.delete(api), { once: true });
}

/** Resolves an address or hostname to the API that a control plane in this rack would proxy to. */
export const findNodeApi = (fabric: ClusterFabric, name: string): NodeApi | undefined =>
  [...(racks.get(fabric) ?? [])].find(({ node }) => node.address === name || node.hostname === name);
