import pLimit from 'p-limit';
import { digText, type KubeClient } from '../../cluster/index.ts';
import type { TalosObservation } from '../../core/machines/machine.ts';
import type { Clock, Files } from '../../core/ports.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { resourceKinds, type TalosClient } from '../../talos/index.ts';
import type { InspectAddress } from '../machines/matching/find-machine.ts';
import { queryLimit } from '../machines/query-each.ts';
import type { ClusterAccess } from './cluster-access.ts';

/** Cache lifetime for Service responses. Callers that poll must see changes: LINSTOR is polled every five seconds. */
const serviceTtl: Millis = seconds(2);
/**
 * Cache lifetime for cluster members. They were read right before planning, which takes this long in the largest rack.
 */
const memberTtl: Millis = seconds(60);

const bootEntryTypes: ReadonlySet<string> = new Set([resourceKinds.bootedEntries.type, resourceKinds.metaKeys.type]);

/**
 * A read cache for evaluating many steps at once, in a plan that is only displayed. Each gate does its own reads, so a
 * thousand gates would each list a thousand nodes; inside `during` they share responses. Outside it nothing is cached,
 * so no effect depends on stale data.
 */
export class ReadCache {
  readonly #clock: Pick<Clock, 'monotonic'>;
  /** Resolves when the first request to a machine has left the queue. */
  readonly #visited = new Map<string, Promise<void>>();
  #answers: Map<string, Promise<unknown>> | undefined;

  constructor(clock: Pick<Clock, 'monotonic'>) {
    this.#clock = clock;
  }

  /** Runs `inspect` with caching enabled. It must not change anything. */
  async during<T>(inspect: () => Promise<T>): Promise<T> {
    this.#answers = new Map();
    this.#visited.clear();
    try {
      return await inspect();
    } finally {
      this.#answers = undefined;
    }
  }

  /** Wraps a machine reader with the cache. */
  machines(inspect: InspectAddress): InspectAddress {
    const last = new Map<string, { readonly at: Millis; readonly seen: TalosObservation }>();
    const read: InspectAddress = async (address, signal) => {
      last.delete(address);
      const seen = await inspect(address, signal);
      if (seen.mode === 'configured') last.set(address, { at: this.#clock.monotonic(), seen });
      return seen;
    };
    return async (address, signal) => {
      if (this.#answers === undefined) return read(address, signal);
      const known = last.get(address);
      if (known !== undefined && this.#clock.monotonic() - known.at < memberTtl) return known.seen;
      return this.#share(['machine', address], () => read(address, signal));
    };
  }

  /**
   * Caches file reads. Every Kubernetes request reads the kubeconfig, and thousands at once would exceed the open file
   * limit.
   */
  files(files: Pick<Files, 'readText'>): Pick<Files, 'readText'> {
    return { readText: (path) => this.#share(['file', path], () => files.readText(path)) };
  }

  /** Wraps the cluster clients with the cache. */
  cluster(access: ClusterAccess): ClusterAccess {
    const [firstVisits, followUps] = [pLimit(queryLimit), pLimit(queryLimit)];
    return {
      ...access,
      talos: (entry, use) => {
        if (this.#answers === undefined) return access.talos(entry, use);
        const visit = () => access.talos(entry, (client) => use(this.#talos(client)));
        // All requests to a machine follow its first, before those to further machines, so that one connection serves them.
        const visited = this.#visited.get(entry.name);
        if (visited !== undefined) return visited.then(() => followUps(visit));
        const started = Promise.withResolvers<undefined>();
        this.#visited.set(entry.name, started.promise);
        return firstVisits(() => followUps(started.resolve, undefined).then(visit));
      },
      etcdCluster: (entries, signal) =>
        this.#share(['etcd', entries.map(({ name }) => name)], () => access.etcdCluster(entries, signal)),
      kube: (use) => access.kube((client) => use(this.#answers === undefined ? client : this.#kube(client))),
    };
  }

  /** Shares the reads of a machine's boot entries, which several of its steps check. */
  #talos(client: TalosClient): TalosClient {
    const readOnce = (path: string, options: Parameters<TalosClient['readFile']>[1]) =>
      this.#share(['talos file', client.at, path], () => Array.fromAsync(client.readFile(path, options)));
    return {
      ...client,
      cosiList: (kind, options) =>
        bootEntryTypes.has(kind.type)
          ? this.#share(['talos list', client.at, kind.type], () => client.cosiList(kind, options))
          : client.cosiList(kind, options),
      async *readFile(path, options) {
        yield* path.startsWith('/sys/firmware/efi/') ? await readOnce(path, options) : client.readFile(path, options);
      },
    };
  }

  #kube(client: KubeClient): KubeClient {
    const list: KubeClient['list'] = (version, kind, namespace, signal, labels) =>
      this.#share(['list', version, kind, namespace, labels], () =>
        client.list(version, kind, namespace, signal, labels),
      );
    const index = (kind: string, path: readonly string[], signal?: AbortSignal) =>
      this.#share(['index', kind], async () =>
        Map.groupBy(await list('v1', kind, undefined, signal), (one) => digText(one, ...path)),
      );
    return {
      ...client,
      list,
      podsOn: async (node, signal) => (await index('Pod', ['spec', 'nodeName'], signal)).get(node) ?? [],
      get: async (version, kind, name, namespace, signal) =>
        kind === 'Node'
          ? (await index(kind, ['metadata', 'name'], signal)).get(name)?.[0]
          : this.#share(['get', version, kind, name, namespace], () =>
              client.get(version, kind, name, namespace, signal),
            ),
      // The cluster lock is renewed meanwhile and needs the latest resourceVersion, so a write invalidates the entry.
      apply: (object, signal) => {
        const { apiVersion, kind, metadata } = object;
        const key = JSON.stringify(['get', apiVersion, kind, metadata.name, metadata.namespace]);
        return client.apply(object, signal).finally(() => this.#answers?.delete(key));
      },
      getFromService: (service, signal) =>
        this.#share([service, Math.floor(this.#clock.monotonic() / serviceTtl)], () =>
          client.getFromService(service, signal),
        ),
    };
  }

  #share<T>(question: readonly unknown[], load: () => Promise<T>): Promise<T> {
    if (this.#answers === undefined) return load();
    const key = JSON.stringify(question);
    const answer = this.#answers.get(key) ?? load();
    this.#answers.set(key, answer);
    return answer as Promise<T>;
  }
}
