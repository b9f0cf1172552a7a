import { status } from '@grpc/grpc-js';
import type { TalosNode } from '../node/talos-node.ts';
import { findNodeApi, type NodeApi } from './node-apis.ts';
import { Refusal } from './talos-call.ts';

/** A connection of apid that has failed. Until it is retried, every call gets the same error at once. */
interface FailedConnection {
  readonly refusal: Refusal;
  readonly retryAt: number;
  readonly delay: number;
}

/** The backoff of grpc-go with apid's upper limit, in milliseconds. */
const backoff = { base: 1000, factor: 1.6, max: 15_000 };

const failures = new WeakMap<TalosNode, Map<string, FailedConnection>>();

/** Returns the API that a control plane reaches at an address or hostname, or the error that apid passes on. */
export function dialFrom(proxy: TalosNode, name: string): NodeApi | Refusal {
  const { fabric, clock } = proxy.host;
  const failed = failures.get(proxy) ?? new Map<string, FailedConnection>();
  failures.set(proxy, failed);
  const [before, now] = [failed.get(name), clock.monotonic()];
  if (before !== undefined && now < before.retryAt) return before.refusal;
  const found = findNodeApi(fabric, name);
  if (found?.hasClusterCertificate === true) {
    failed.delete(name);
    return found;
  }
  const refusal = found === undefined ? dialError(name) : handshakeError();
  const delay = before === undefined ? backoff.base : Math.min(backoff.max, before.delay * backoff.factor);
  failed.set(name, { refusal, delay, retryAt: now + delay });
  return refusal;
}

const connectionError = (text: string) =>
  new Refusal(status.UNAVAILABLE, `connection error: desc = "transport: ${text}"`);

const dialError = (name: string) =>
  connectionError(`Error while dialing: dial tcp ${name}:50000: connect: connection refused`);

/** A machine in maintenance mode has a certificate from a CA of its own. */
const handshakeError = () =>
  connectionError(
    'authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority',
  );

/** The error for a call that was in flight when the target's API stopped. */
export const connectionLost = (): Refusal => new Refusal(status.UNAVAILABLE, 'error reading from server: EOF');
