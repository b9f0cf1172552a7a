import { connectivityState } from '@grpc/grpc-js';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { TalosKeys } from '../keys/talos-keys.ts';
import { GrpcChannel, type GrpcEndpoint } from '../wire/grpc-channel.ts';
import { hostAndPort, openEndpoint, type TalosTarget } from '../wire/open-channel.ts';
import { SharedTimer } from '../wire/shared-timer.ts';
import { SpecCache } from './resources/spec-cache.ts';
import { clientOver, connectTalos, type TalosClient } from './talos-client.ts';

interface Connection {
  readonly endpoint: GrpcEndpoint;
  readonly keys: TalosKeys;
  /** The number of open clients. */
  users: number;
  cancelIdleTimeout?: () => void;
}

const idleTimeout: Millis = minutes(1);

/**
 * Shares one authenticated connection per machine among clients. Only the connection is reused: every call goes to the
 * machine. A connection is retired when a call on it fails without an answer, when it carried a reboot or a new config,
 * and when the credentials change. Its current clients can finish, and later ones get a new connection.
 */
export class TalosPool {
  readonly #current = new Map<string, Connection>();
  /** Connections without clients, least recently used first. */
  readonly #idle = new Set<Connection>();
  readonly #timer = new SharedTimer();
  /** Shared, because many resources are the same on all machines. */
  readonly #specs = new SpecCache(2000);
  #maxIdle: number;

  /** Each idle connection holds about 130 KB. */
  constructor(maxIdle = 128) {
    this.#maxIdle = maxIdle;
  }

  /**
   * Like `connectTalos`; closing the client cancels only its own calls. Proxied connections and those to maintenance
   * mode are not shared, so a pinned certificate is checked for every client.
   */
  readonly connect = (target: TalosTarget): TalosClient => {
    const { keys, via = [] } = target;
    if (keys === undefined || via.length > 0) return connectTalos(target);
    const connection = this.#acquire(target, keys);
    const channel = new GrpcChannel({
      at: connection.endpoint.at,
      lines: [connection.endpoint],
      timer: this.#timer,
      lease: { release: () => this.#release(connection), retire: () => this.#retire(connection) },
    });
    return clientOver(channel, { isMaintenance: false, specs: this.#specs });
  };

  /** Closes idle connections now, and the others with their last client. */
  close(): void {
    this.#maxIdle = 0;
    for (const connection of this.#current.values()) this.#retire(connection);
  }

  #acquire(target: TalosTarget, keys: TalosKeys): Connection {
    const at = hostAndPort(target);
    const known = this.#current.get(at);
    if (known !== undefined && (known.keys !== keys || !isUsable(known))) this.#retire(known);
    const connection = this.#current.get(at) ?? {
      endpoint: openEndpoint(target, target),
      keys,
      users: 0,
    };
    this.#current.set(at, connection);
    this.#leaveIdle(connection);
    connection.users += 1;
    return connection;
  }

  #release(connection: Connection): void {
    connection.users -= 1;
    if (connection.users > 0) return;
    if (!this.#isCurrent(connection) || !isUsable(connection)) {
      this.#retire(connection);
      return;
    }
    this.#idle.add(connection);
    connection.cancelIdleTimeout = this.#timer.schedule(idleTimeout, () => this.#retire(connection));
    const [oldest] = this.#idle;
    if (oldest !== undefined && this.#idle.size > this.#maxIdle) this.#retire(oldest);
  }

  #retire(connection: Connection): void {
    if (this.#isCurrent(connection)) this.#current.delete(connection.endpoint.at);
    this.#leaveIdle(connection);
    if (connection.users === 0) connection.endpoint.client.close();
  }

  #leaveIdle(connection: Connection): void {
    this.#idle.delete(connection);
    connection.cancelIdleTimeout?.();
  }

  #isCurrent(connection: Connection): boolean {
    return this.#current.get(connection.endpoint.at) === connection;
  }
}

/** After a failed attempt, grpc-js fails calls at once until its backoff ends, even if the machine is back. */
function isUsable({ endpoint, users }: Connection): boolean {
  const state = endpoint.client.getChannel().getConnectivityState(false);
  return users === 0 ? state === connectivityState.READY : state !== connectivityState.TRANSIENT_FAILURE;
}
