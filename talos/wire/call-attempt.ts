import type { Client, Metadata, ServiceError } from '@grpc/grpc-js';
import { seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import type { CallDeadline } from './call-deadline.ts';
import type { CallPath, GrpcChannel } from './grpc-channel.ts';
import {
  connectionStatuses,
  type FaultContext,
  faultOfGrpc,
  isServiceError,
  stripGrpcBoilerplate,
  wasNeverSent,
} from './grpc-fault.ts';
import { probeLiveness, routingMetadata } from './ping.ts';
import { isDialFailure, isPathFailure } from './proxy/proxy-errors.ts';
import { isReadOnlyCall, talosCancelled, talosProxyFailed } from './talos-faults.ts';

const livenessTimeout = seconds(10);
/** A proxy that is silent for both spans is given up, which leaves a read time to fail over before its deadline. */
const proxyLiveness = { silence: seconds(1), timeout: seconds(4) };
const maxAttempts = 3;

interface Call {
  readonly channel: GrpcChannel;
  readonly end: CallDeadline;
  readonly context: FaultContext;
  /** Counts the attempts of this call from 1. */
  readonly number: number;
}

/** Finds the path for a call. Throws the faults of the route, and `talos/cancelled` if the channel is closed. */
export function startAttempt(call: Call): CallAttempt | Promise<CallAttempt> {
  const { channel, context } = call;
  if (channel.closing.aborted) throw talosCancelled({ ...context, reason: 'the connection was closed' });
  const path = channel.route.pathFor(call);
  return path instanceof Promise ? path.then((found) => new CallAttempt(found, call)) : new CallAttempt(path, call);
}

/** One attempt at a call, on one path. It decides what a failure says about the machine and the connection. */
export class CallAttempt {
  readonly client: Client;
  readonly metadata: Metadata;
  readonly #path: CallPath;
  readonly #call: Call;
  readonly #stopWatching: (() => void) | undefined;
  /** The connection's byte count when the wait began. */
  #bytesReadBefore: number;

  constructor(path: CallPath, call: Call) {
    const { endpoint, proxy } = path;
    const { timer } = call.channel;
    this.client = endpoint.client;
    this.metadata = routingMetadata(proxy?.node);
    this.#path = path;
    this.#call = call;
    this.#bytesReadBefore = endpoint.connection.bytesRead;
    // Only a request to the proxy itself tells a dead proxy from a slow machine behind it.
    this.#stopWatching =
      proxy &&
      timer.schedule(scaleTimeout(proxyLiveness.silence), () => probeLiveness(endpoint, proxyLiveness.timeout, timer));
  }

  /** Starts the wait for the next message of a stream. */
  restartWait(): void {
    this.#bytesReadBefore = this.#path.endpoint.connection.bytesRead;
  }

  /**
   * Throws the fault for a failed attempt. Returns instead if the path through a proxy failed and the call may be made
   * again: it is read-only, or it provably did not reach the machine.
   */
  throwUnlessRepeatable(thrown: unknown, mayRepeat: boolean): void {
    // Other errors, such as one from the request source, pass through unchanged.
    if (!isServiceError(thrown)) throw thrown;
    const { end, context, number } = this.#call;
    const { proxy, endpoint } = this.#path;
    const { ended } = end;
    if (proxy === undefined) this.#noteDirectFailure(thrown);
    else if (ended !== 'signal' && isPathFailure(thrown)) {
      proxy.forget();
      const wasSent = !wasNeverSent(thrown) && !isDialFailure(thrown);
      const isSafe = !wasSent || isReadOnlyCall(context.call);
      if (ended === undefined && isSafe && mayRepeat && number < maxAttempts) return;
      const isAboutMachine = ended === 'deadline' ? !this.#isSilent() : isDialFailure(thrown);
      const why = ended === 'deadline' ? 'no answer in time' : stripGrpcBoilerplate(thrown.details);
      const reason = `${endpoint.at}: ${context.redact?.(why) ?? why}`;
      if (!isAboutMachine) throw talosProxyFailed({ ...context, reason, wasSent }, { isTimeout: true });
    }
    throw faultOfGrpc(thrown, { ...context, ...(ended === undefined ? {} : { ended }) });
  }

  close(): void {
    this.#stopWatching?.();
    this.#path.release();
  }

  #isSilent(): boolean {
    return this.#path.endpoint.connection.bytesRead === this.#bytesReadBefore;
  }

  /**
   * If nothing has arrived by the deadline, the peer is presumed dead and the connection is destroyed, which also fails
   * its streams. TCP keepalive would not notice: the kernel sends no probes while it retransmits unacknowledged data,
   * which lasts about 15 minutes. If something did arrive, the peer may have died right afterwards, so it is probed.
   */
  #noteDirectFailure({ code }: ServiceError): void {
    const { end, channel } = this.#call;
    const { endpoint } = this.#path;
    if (connectionStatuses.has(code)) this.#path.retire();
    if (end.ended !== 'deadline' || !end.isConclusive) return;
    if (this.#isSilent()) endpoint.connection.destroySocket();
    else if (!channel.closing.aborted) probeLiveness(endpoint, livenessTimeout, channel.timer);
  }
}
