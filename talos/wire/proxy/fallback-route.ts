import { connectivityState } from '@grpc/grpc-js';
import type { TalosKeys } from '../../keys/talos-keys.ts';
import type { ConnectionPool } from '../connection-pool.ts';
import type { CallPath, ConnectionLease, Route } from '../grpc-channel.ts';
import { type HostPort, hostAndPort } from '../open-channel.ts';
import { isReadOnlyCall, talosCancelled, talosUnreachable } from '../talos-faults.ts';
import { isOnLink } from './is-on-link.ts';
import type { KnownPaths } from './known-paths.ts';
import { PathSearch } from './path-search.ts';

type Call = Parameters<Route['pathFor']>[0];

export interface FallbackRouteOptions {
  readonly target: HostPort;
  readonly keys: TalosKeys;
  /** The connection to the machine itself, which the route then owns. Without it, every call is proxied. */
  readonly direct?: ConnectionLease;
  /** The control planes, possibly including the target. */
  readonly endpoints: readonly HostPort[];
  readonly connections: ConnectionPool;
  readonly known: KnownPaths;
}

/** Reaches a machine directly if it can be dialled, and otherwise through a control plane that can reach it. */
export class FallbackRoute implements Route {
  readonly #options: FallbackRouteOptions;
  readonly #direct: ConnectionLease | undefined;
  /** Shared by concurrent calls. */
  #search: PathSearch | undefined;

  constructor(options: FallbackRouteOptions) {
    this.#options = options;
    this.#direct = options.direct;
  }

  pathFor(call: Call): CallPath | Promise<CallPath> {
    const { target, known } = this.#options;
    if (this.#direct !== undefined && known.isDirect(target)) return this.#directPath(this.#direct);
    // A call with an effect cannot be repeated, so it is sent only through a proxy that has just been tested.
    const place = isReadOnlyCall(call.context.call) ? known.proxyOf(target) : undefined;
    const path = place && this.#proxiedPath(place);
    if (path?.endpoint.client.getChannel().getConnectivityState(false) === connectivityState.READY) return path;
    path?.release();
    return this.#find(call);
  }

  retire(): void {
    this.#direct?.retire();
    this.#options.known.forgetProxy(this.#options.target);
  }

  close(): void {
    this.#search?.cancel();
    this.#direct?.release();
  }

  async #find({ end, context }: Call): Promise<CallPath> {
    const search = (this.#search ??= this.#startSearch());
    const ended = new Promise<undefined>((resolve) => end.attach({ cancel: () => resolve(undefined) }));
    const found = await Promise.race([search.result, ended]);
    if (end.ended === 'signal') throw talosCancelled({ ...context, reason: 'cancelled' });
    const direct = this.#direct;
    // The direct call then fails by itself, or succeeds late.
    const isDirectEvidence = () => direct !== undefined && !search.isAboutMachine && this.#shouldBeDialable();
    if (found === undefined) {
      if (!isDirectEvidence()) throw search.faultFor(context);
      throw talosUnreachable({ ...context, reason: 'no answer in time' }, { isTimeout: true });
    }
    if (found.kind === 'proxy') return this.#proxiedPath(found.place);
    if (direct !== undefined && (found.kind === 'direct' || isDirectEvidence())) return this.#directPath(direct);
    throw search.faultFor(context);
  }

  #startSearch(): PathSearch {
    const { target, keys, endpoints, connections, known } = this.#options;
    const others = endpoints.filter((one) => hostAndPort(one) !== hostAndPort(target));
    const preferred = known.proxyOf(target) ?? known.lastProxy;
    const isPreferred = (one: HostPort) => preferred !== undefined && hostAndPort(one) === hostAndPort(preferred);
    const search = new PathSearch({
      node: target.address,
      direct: this.#direct?.endpoint,
      isDirectLikely: !known.wasProxied(target) && (preferred === undefined || others.length < endpoints.length),
      proxies: [...others.filter(isPreferred), ...others.filter((one) => !isPreferred(one))],
      acquire: (place) => connections.acquire(place, keys),
    });
    void search.result.then((found) => {
      this.#search = undefined;
      if (found.kind === 'direct') known.noteDirect(target);
      if (found.kind === 'proxy') known.noteProxy(target, found.place);
    });
    return search;
  }

  /** Whether failing to dial the machine says something about it, rather than about the network in between. */
  #shouldBeDialable(): boolean {
    const { target, endpoints, known } = this.#options;
    if (known.wasProxied(target)) return false;
    return endpoints.some((one) => hostAndPort(one) === hostAndPort(target)) || isOnLink(target.address);
  }

  #directPath({ endpoint, retire }: ConnectionLease): CallPath {
    return { endpoint, retire, release: () => undefined };
  }

  #proxiedPath(place: HostPort): CallPath {
    const { target, keys, connections, known } = this.#options;
    return {
      ...connections.acquire(place, keys),
      proxy: { node: target.address, forget: () => known.forgetProxy(target) },
    };
  }
}
