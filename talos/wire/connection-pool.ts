import { connectivityState } from '@grpc/grpc-js';
import { type Millis, minutes } from '../../core/values/millis.ts';
import type { TalosKeys } from '../keys/talos-keys.ts';
import type { ConnectionLease, GrpcEndpoint } from './grpc-channel.ts';
import { type HostPort, hostAndPort, openEndpoint } from './open-channel.ts';
import { SharedTimer } from './shared-timer.ts';

interface Connection {
  readonly endpoint: GrpcEndpoint;
  readonly keys: TalosKeys;
  /** The number of open clients. */
  users: number;
  cancelIdleTimeout?: () => void;
}

const idleTimeout: Millis = minutes(1);

/** Holds one authenticated connection per address and counts its users. */
export class ConnectionPool {
  readonly #current = new Map<string, Connection>();
  /** Connections without users, least recently used first. */
  readonly #idle = new Set<Connection>();
  readonly #timer = new SharedTimer();
  #maxIdle: number;

  constructor(maxIdle: number) {
    this.#maxIdle = maxIdle;
  }

  /** Returns a share of the connection to `place`, which is opened by its first call. Release it exactly once. */
  acquire(place: HostPort, keys: TalosKeys): ConnectionLease {
    const at = hostAndPort(place);
    const known = this.#current.get(at);
    if (known !== undefined && (known.keys !== keys || !isUsable(known))) this.#retire(known);
    const connection = this.#current.get(at) ?? { endpoint: openEndpoint(place, { keys }), keys, users: 0 };
    this.#current.set(at, connection);
    this.#leaveIdle(connection);
    connection.users += 1;
    return {
      endpoint: connection.endpoint,
      release: () => this.#release(connection),
      retire: () => this.#retire(connection),
    };
  }

  /** Closes idle connections now, and the others with their last user. */
  close(): void {
    this.#maxIdle = 0;
    for (const connection of this.#current.values()) this.#retire(connection);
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
