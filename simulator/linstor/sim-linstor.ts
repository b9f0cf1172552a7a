import { dig, digText } from '../../cluster/kube/kube-object.ts';
import { isReady } from '../kubernetes/node-object.ts';
import type { KubeStore } from '../kubernetes/objects/kube-store.ts';
import type { ServiceResponse } from '../kubernetes/pods/workloads.ts';
import { errorResponse, okResponse, recordedResponse, successResponse } from './linstor-responses.ts';
import { freeDisks, type RackMachine, SimPools } from './sim-pools.ts';
import { SimVolumes } from './sim-volumes.ts';

/** Receives the request body and the value of each `*` in the path. Returning `undefined` means success. */
type Route = (body: unknown, ...names: string[]) => ServiceResponse | undefined;

const refusal = (message: string | undefined) => (message === undefined ? undefined : errorResponse(message));

/**
 * A LINSTOR controller with a satellite on each node of a simulated rack. Responses follow recordings of a real one
 * (test/recorded/storage), with this rack's nodes and disks. test/interop checks them with LINSTOR's own client.
 */
export class SimLinstor {
  readonly volumes = new SimVolumes();
  readonly pools = new SimPools();
  readonly snapshots: { name: string; resource_name: string; nodes: string[]; flags?: string[] }[] = [];
  readonly #machines: readonly RackMachine[];
  readonly #store: Pick<KubeStore, 'find' | 'all'>;
  readonly #addresses = new Map<string, unknown>();
  readonly #connections: object[] = [];

  readonly #routes: Readonly<Record<string, Route>> = {
    'GET controller/version': () => recordedResponse('version'),
    'GET nodes': () => okResponse(this.#satellites()),
    'GET view/storage-pools': () => okResponse(this.pools.view()),
    'GET view/resources': () => okResponse(this.volumes.view((one) => this.#isOnline(one))),
    'GET view/snapshots': () => okResponse(this.snapshots),
    'GET resource-definitions': () =>
      okResponse([...this.volumes.ordered.keys()].map((name) => ({ name, resource_group_name: `sc-${name}` }))),
    'GET resource-groups': () =>
      okResponse(
        [...this.volumes.ordered].map(([name, { count }]) => ({
          name: `sc-${name}`,
          select_filter: { place_count: count },
        })),
      ),
    'GET node-connections': () => okResponse(this.#connections),
    'GET physical-storage/*': (_, node) => freeDisks(this.#machine(node)),
    'POST physical-storage/*': (body, node) => this.pools.make(this.#machine(node), body),
    'POST nodes/*/storage-pools': (body, node) => this.pools.adopt(this.#machine(node), body),
    'DELETE nodes/*/storage-pools/*': (_, node, pool) => this.#forgetPool(node, pool),
    'POST nodes/*/net-interfaces': (body, node) => void this.#addresses.set(node, body),
    'PUT node-connections/*/*': (body, one, other) =>
      void this.#connections.push({ node_a: one, node_b: other, props: dig(body, 'override_props') }),
    'PUT nodes/*/evacuate': (_, node) =>
      this.volumes.evacuate(node, this.pools.nodes()) ? successResponse : recordedResponse('node-evacuate-again'),
    'DELETE nodes/*/lost': (_, node) => this.#lose(node),
    'POST resource-definitions/*/resources': (body, volume) =>
      this.volumes.fill(volume, digText((body as unknown[])[0], 'resource', 'node_name') ?? ''),
    'PUT resource-definitions/*/resources/*': (_, volume, node) => this.volumes.fill(volume, node),
    'PUT resource-definitions/*/resources/*/toggle-disk/diskful/*': (_, volume, node) =>
      refusal(this.volumes.toggleDisk(volume, node, 'ADD')),
    'PUT resource-definitions/*/resources/*/toggle-disk/diskless': (_, volume, node) =>
      refusal(this.volumes.toggleDisk(volume, node, 'REMOVE')),
  };

  constructor(machines: readonly RackMachine[], store: Pick<KubeStore, 'find' | 'all'>) {
    this.#machines = machines;
    this.#store = store;
  }

  answer(method: string, path: string, body: string): ServiceResponse | undefined {
    for (const [pattern, route] of Object.entries(this.#routes)) {
      const names = new RegExp(`^${pattern.replace(' ', ' v1/').replaceAll('*', '([^/]+)')}$`)
        .exec(`${method} ${path}`)
        ?.slice(1);
      if (names !== undefined) return route(JSON.parse(body || '{}'), ...names) ?? successResponse;
    }
    return undefined;
  }

  #machine(name: string): RackMachine {
    return this.#machines.find((one) => one.name === name) ?? { name, disks: [] };
  }

  #isOnline(name: string): boolean {
    const node = this.#store.find('v1', 'Node', name);
    return node !== undefined && isReady(node);
  }

  /** A satellite with a storage pool stays registered after its Kubernetes Node is deleted. */
  #satellites(): object[] {
    const names = new Set([
      ...this.#store.all('v1', 'Node').map(({ metadata }) => metadata.name),
      ...this.pools.nodes(),
    ]);
    return [...names].map((name) => ({
      name,
      type: 'SATELLITE',
      ...(this.#addresses.has(name) && { net_interfaces: [this.#addresses.get(name)] }),
      connection_status: this.#isOnline(name) ? 'ONLINE' : 'OFFLINE',
      ...(this.volumes.evacuated.has(name) && { flags: ['EVACUATE'] }),
    }));
  }

  #lose(name: string): ServiceResponse {
    if (this.#isOnline(name)) return recordedResponse('node-lost-while-online');
    this.pools.forget(name);
    this.volumes.forget(name);
    return recordedResponse('node-lost-offline');
  }

  #forgetPool(node: string, pool: string): ServiceResponse {
    if (this.volumes.uses(node, pool)) return recordedResponse('storage-pool-delete-in-use', node);
    this.pools.forget(node, pool);
    return successResponse;
  }
}
