import type { Client } from '@grpc/grpc-js';
import { SharedTimer } from './shared-timer.ts';

/** A client for one endpoint. It connects on the first call and stays connected. */
export interface GrpcEndpoint {
  readonly client: Client;
  /** Host and port of the endpoint. */
  readonly at: string;
  readonly connection: EndpointConnection;
}

/** The endpoint's current TCP connection. */
export interface EndpointConnection {
  /** Bytes received so far; 0 before it connects. */
  readonly bytesRead: number;
  /** Destroys the socket, which fails every call on it. The next call reconnects. */
  destroySocket(): void;
}

/** A channel's share of a pooled connection. */
export interface ConnectionLease {
  release(): void;
  /** Keeps the connection from being handed out again. */
  retire(): void;
}

/** A channel to one machine, either direct or through control planes that proxy the calls. */
export class GrpcChannel {
  /** The machine's name in faults. */
  readonly at: string;
  /** The node that the endpoint proxies to. Absent for a direct connection. */
  readonly node: string | undefined;
  /** Timer for call deadlines. */
  readonly timer: Pick<SharedTimer, 'schedule'>;
  readonly #closing = new AbortController();
  readonly #lines: readonly [GrpcEndpoint, ...GrpcEndpoint[]];
  readonly #lease: ConnectionLease | undefined;
  #current = 0;

  constructor(route: {
    at: string;
    node?: string;
    lines: readonly [GrpcEndpoint, ...GrpcEndpoint[]];
    timer?: Pick<SharedTimer, 'schedule'>;
    lease?: ConnectionLease;
  }) {
    this.#lease = route.lease;
    this.timer = route.timer ?? new SharedTimer();
    this.at = route.at;
    this.node = route.node;
    this.#lines = route.lines;
  }

  /** Number of endpoints. */
  get endpointCount(): number {
    return this.#lines.length;
  }

  get line(): GrpcEndpoint {
    return this.#lines[this.#current] ?? this.#lines[0];
  }

  /** Switches to the next endpoint, unless another call has already switched away from this one. */
  failOverFrom(line: GrpcEndpoint): void {
    if (this.line === line) this.#current = (this.#current + 1) % this.#lines.length;
  }

  /** Aborts when the channel is closed. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Makes later clients of a pool open a new connection. */
  retire(): void {
    this.#lease?.retire();
  }

  /** Also cancels calls in progress. */
  close(): void {
    if (this.closing.aborted) return;
    // Any reason avoids the cost of the default one, an exception with a stack trace.
    this.#closing.abort('closed');
    if (this.#lease === undefined) for (const { client } of this.#lines) client.close();
    else this.#lease.release();
  }
}
