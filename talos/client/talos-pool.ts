import { ConnectionPool } from '../wire/connection-pool.ts';
import { directRoute, GrpcChannel } from '../wire/grpc-channel.ts';
import { type HostPort, hostAndPort, type TalosTarget } from '../wire/open-channel.ts';
import { FallbackRoute } from '../wire/proxy/fallback-route.ts';
import { KnownPaths } from '../wire/proxy/known-paths.ts';
import { SharedTimer } from '../wire/shared-timer.ts';
import { SpecCache } from './resources/spec-cache.ts';
import { clientOver, connectTalos, type TalosClient } from './talos-client.ts';

/** Returns the control planes that can proxy calls to an address. The list may include the address itself. */
export type EndpointsFor = (address: string) => readonly HostPort[];

/**
 * Shares one authenticated connection per machine among clients. Only the connection is reused: every call goes to the
 * machine. A connection is retired when a call on it fails without an answer, when it carried a reboot or a new config,
 * and when the credentials change. Its current clients can finish, and later ones get a new connection.
 *
 * With `endpointsFor`, a machine that cannot be dialled is reached through a control plane, as with talosctl's
 * endpoints and nodes.
 */
export class TalosPool {
  readonly #connections: ConnectionPool;
  readonly #endpointsFor: EndpointsFor;
  readonly #known = new KnownPaths();
  readonly #timer = new SharedTimer();
  /** Shared, because many resources are the same on all machines. */
  readonly #specs = new SpecCache(2000);

  /** Each idle connection holds about 130 KB. */
  constructor(maxIdle = 128, endpointsFor: EndpointsFor = () => []) {
    this.#connections = new ConnectionPool(maxIdle);
    this.#endpointsFor = endpointsFor;
  }

  /**
   * Like `connectTalos`; closing the client cancels only its own calls. Connections with `via` and those to maintenance
   * mode are not shared, so a pinned certificate is checked for every client.
   */
  readonly connect = (target: TalosTarget): TalosClient => {
    const { keys, via = [] } = target;
    if (keys === undefined || via.length > 0) return connectTalos(target);
    const direct = this.#connections.acquire(target, keys);
    const endpoints = this.#proxiesFor(target);
    const route =
      endpoints.length === 0
        ? directRoute(direct)
        : new FallbackRoute({ target, keys, direct, endpoints, connections: this.#connections, known: this.#known });
    const channel = new GrpcChannel({ at: direct.endpoint.at, route, timer: this.#timer });
    return clientOver(channel, { isMaintenance: false, specs: this.#specs });
  };

  /** Whether calls to this machine may be proxied. That ends once it has accepted a direct connection. */
  mayProxy(target: HostPort): boolean {
    return this.#proxiesFor(target).length > 0;
  }

  /** Closes idle connections now, and the others with their last client. */
  close(): void {
    this.#connections.close();
  }

  #proxiesFor(target: HostPort): readonly HostPort[] {
    if (this.#known.isDirect(target)) return [];
    const endpoints = this.#endpointsFor(target.address);
    return endpoints.some((one) => hostAndPort(one) !== hostAndPort(target)) ? endpoints : [];
  }
}
