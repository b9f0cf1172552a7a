import type { ClusterFabric } from '../cluster-fabric.ts';
import type { TalosNode } from '../node/talos-node.ts';

/** The API of a configured node. */
export interface NodeApi {
  readonly node: TalosNode;
  /** Aborted when the API goes down. */
  readonly gone: AbortSignal;
}

const racks = new WeakMap<ClusterFabric, Set<NodeApi>>();

/** Registers a configured node's API as reachable until `api.gone` aborts. */
export function registerNodeApi(api: NodeApi): void {
  const { fabric } = api.node.host;
  const apis = racks.get(fabric) ?? new Set();
  racks.set(fabric, apis.add(api));
  api.gone.addEventListener('abort', () => apis.delete(api), { once: true });
}

/** Resolves an address or hostname to the API that a control plane in this rack would proxy to. */
export const findNodeApi = (fabric: ClusterFabric, name: string): NodeApi | undefined =>
  [...(racks.get(fabric) ?? [])].find(({ node }) => node.address === name || node.hostname === name);
