import type { Client } from '@grpc/grpc-js';
import type { CallDeadline } from './call-deadline.ts';
import type { FaultContext } from './grpc-fault.ts';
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
  /** Resolves when a TCP connection is first established, before the TLS handshake. */
  readonly established: Promise<void>;
  /** Destroys the socket, which fails every call on it. The next call reconnects. */
  destroySocket(): void;
}

/** A share of a connection. */
export interface ConnectionLease {
  readonly endpoint: GrpcEndpoint;
  readonly release: () => void;
  /** Keeps the connection from being handed out again. */
  readonly retire: () => void;
}

/** The connection for one call. Release it when the call has ended. */
export interface CallPath extends ConnectionLease {
  /** Set if the endpoint proxies the call. */
  readonly proxy?: {
    /** The address of the machine that the call is for. */
    readonly node: string;
    /** Makes the next call search for a path again. */
    forget(): void;
  };
}

/** Chooses how each call reaches a machine. */
export interface Route {
  /** Rejects with a fault if there is no path. The call has then not been sent. */
  pathFor(call: { readonly end: CallDeadline; readonly context: FaultContext }): CallPath | Promise<CallPath>;
  retire(): void;
  close(): void;
}

/** The route that always uses one connection to the machine itself. */
export function directRoute({ endpoint, release, retire }: ConnectionLease): Route {
  const path: CallPath = { endpoint, retire, release: () => undefined };
  return { pathFor: () => path, retire, close: release };
}

/** A channel to one machine, either direct or through control planes that proxy the calls. */
export class GrpcChannel {
  /** The machine's name in faults. */
  readonly at: string;
  readonly route: Route;
  /** Timer for call deadlines. */
  readonly timer: Pick<SharedTimer, 'schedule'>;
  readonly #closing = new AbortController();

  constructor({ at, route, timer }: { at: string; route: Route; timer?: Pick<SharedTimer, 'schedule'> }) {
    this.at = at;
    this.route = route;
    this.timer = timer ?? new SharedTimer();
  }

  /** Aborts when the channel is closed. */
  get closing(): AbortSignal {
    return this.#closing.signal;
  }

  /** Makes later clients of a pool open a new connection to the machine. */
  retire(): void {
    this.route.retire();
  }

  /** Also cancels calls in progress. */
  close(): void {
    if (this.closing.aborted) return;
    // Any reason avoids the cost of the default one, an exception with a stack trace.
    this.#closing.abort('closed');
    this.route.close();
  }
}
