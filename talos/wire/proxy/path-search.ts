import { connectivityState, type ServiceError } from '@grpc/grpc-js';
import type { Fault } from '../../../core/fault.ts';
import { type Millis, millis, seconds } from '../../../core/values/millis.ts';
import { scaleTimeout } from '../../../core/values/timeout-scale.ts';
import type { ConnectionLease, GrpcEndpoint } from '../grpc-channel.ts';
import { type FaultContext, faultOfGrpc, stripGrpcBoilerplate } from '../grpc-fault.ts';
import type { HostPort } from '../open-channel.ts';
import { ping } from '../ping.ts';
import { SharedTimer } from '../shared-timer.ts';
import { talosProxyFailed, talosUnreachable } from '../talos-faults.ts';
import { isDialFailure, isPathFailure } from './proxy-errors.ts';

/** How long one path is tried alone before the next is tried as well, as in Happy Eyeballs (RFC 8305). */
const headStart: Millis = millis(500);
/** Longer than the 3 s that a control plane needs to find that an address does not answer ARP. */
const proxyTimeout: Millis = seconds(5);

const timer = new SharedTimer();

export type SearchResult =
  | { readonly kind: 'direct' }
  | { readonly kind: 'proxy'; readonly place: HostPort }
  | { readonly kind: 'none' };

export interface PathSearchOptions {
  /** The address of the machine. */
  readonly node: string;
  readonly direct: GrpcEndpoint | undefined;
  /** Whether the direct connection gets a head start. */
  readonly isDirectLikely: boolean;
  /** In order of preference. */
  readonly proxies: readonly HostPort[];
  readonly acquire: (place: HostPort) => ConnectionLease;
}

/**
 * Finds a path to a machine. It dials the machine and pings it through one control plane after another, and takes the
 * first path that works. A control plane that cannot reach the machine may be cut off itself, so all are asked.
 */
export class PathSearch {
  readonly #options: PathSearchOptions;
  readonly #result = Promise.withResolvers<SearchResult>();
  readonly #cleanups: (() => void)[] = [];
  #isOver = false;
  #started = 0;
  #pending = 0;
  /** Whether the direct connection has failed or used up its head start. */
  #isDirectLate = false;
  #directError: string | undefined;
  /** The error of a control plane that could not connect to the machine. */
  #dialFailure: ServiceError | undefined;
  /** Control planes that respond themselves while their ping to the machine is unanswered. */
  readonly #waiting = new Set<string>();
  readonly #proxyErrors = new Map<string, string>();

  constructor(options: PathSearchOptions) {
    this.#options = options;
    const { direct, isDirectLikely } = options;
    if (direct === undefined) this.#isDirectLate = true;
    else this.#dial(direct);
    if (direct === undefined || !isDirectLikely) this.#askNext();
  }

  get result(): Promise<SearchResult> {
    return this.#result.promise;
  }

  /** Whether a control plane has shown that the problem is not its own. */
  get isAboutMachine(): boolean {
    return this.#dialFailure !== undefined || this.#waiting.size > 0;
  }

  /** Explains why no path has been found so far. */
  faultFor(context: FaultContext): Fault {
    if (this.#dialFailure !== undefined) {
      const { code, details } = this.#dialFailure;
      const proxied = `from a control plane: ${/transport: (.*?)"?$/.exec(details)?.[1] ?? details}`;
      // A failed handshake is classified by its own text, so the direct error is added only to a failed dial.
      const direct = details.includes('Error while dialing') ? this.#directError : undefined;
      const fault = faultOfGrpc({ code, details: direct === undefined ? proxied : `${direct}; ${proxied}` }, context);
      return details.includes('i/o timeout')
        ? talosUnreachable({ ...context, reason: proxied }, { isTimeout: true })
        : fault;
    }
    if (this.#waiting.size > 0)
      return talosUnreachable({ ...context, reason: 'no answer in time through a control plane' }, { isTimeout: true });
    const reason = [...this.#proxyErrors].map(([at, why]) => `${at}: ${why}`).join('; ') || 'no answer in time';
    return talosProxyFailed({ ...context, reason, wasSent: false }, { isTimeout: true });
  }

  cancel(): void {
    this.#finish({ kind: 'none' });
  }

  #dial(direct: GrpcEndpoint): void {
    const onLate = () => {
      if (this.#isDirectLate) return;
      this.#isDirectLate = true;
      this.#askNext();
    };
    void direct.connection.established.then(() => this.#finish({ kind: 'direct' }));
    this.#after(headStart, onLate);
    const channel = direct.client.getChannel();
    const follow = (): void => {
      if (this.#isOver) return;
      const state = channel.getConnectivityState(true);
      if (state === connectivityState.SHUTDOWN) return;
      if (state !== connectivityState.TRANSIENT_FAILURE) {
        channel.watchConnectivityState(state, Infinity, follow);
        return;
      }
      // grpc-js reveals why it could not connect only to a call.
      ping(direct, undefined, (error) => {
        this.#directError = error === null ? undefined : stripGrpcBoilerplate(error.details);
        onLate();
      });
    };
    follow();
  }

  #askNext(): void {
    if (this.#isOver) return;
    const { node, proxies, acquire } = this.#options;
    const place = proxies[this.#started];
    if (place === undefined) {
      if (this.#pending === 0 && this.#isDirectLate) this.#finish({ kind: 'none' });
      return;
    }
    this.#started += 1;
    this.#pending += 1;
    const { endpoint, release, retire } = acquire(place);
    let [isAnswered, isLate] = [false, false];
    const call = ping(endpoint, node, (error) => {
      if (this.#isOver) return;
      isAnswered = true;
      this.#pending -= 1;
      if (error === null || !isPathFailure(error)) {
        this.#finish({ kind: 'proxy', place });
        return;
      }
      if (!isLate) this.#waiting.delete(endpoint.at);
      if (isDialFailure(error)) this.#dialFailure ??= error;
      else if (!this.#waiting.has(endpoint.at)) {
        this.#proxyErrors.set(endpoint.at, isLate ? 'no answer in time' : stripGrpcBoilerplate(error.details));
        retire();
      }
      this.#askNext();
    });
    this.#cleanups.push(() => call.cancel(), release);
    this.#after(headStart, () => {
      if (isAnswered) return;
      const own = ping(endpoint, undefined, (error) => {
        if (!isAnswered && (error === null || !isPathFailure(error))) this.#waiting.add(endpoint.at);
      });
      this.#cleanups.unshift(() => own.cancel());
      this.#askNext();
    });
    this.#after(scaleTimeout(proxyTimeout), () => {
      isLate = true;
      call.cancel();
    });
  }

  #after(span: Millis, callback: () => void): void {
    this.#cleanups.push(timer.schedule(span, () => this.#isOver || callback()));
  }

  #finish(result: SearchResult): void {
    if (this.#isOver) return;
    this.#isOver = true;
    for (const cleanup of this.#cleanups) cleanup();
    this.#result.resolve(result);
  }
}
