import pLimit from 'p-limit';
import { faultFrom } from '../../core/fault.ts';
import type { Clock } from '../../core/ports.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { isNoResponse, type NoResponse, type Observation } from './cluster-facts.ts';

/** Runs a read-only query and returns its value, its refusal or its timeout. Rejects only on a bug. */
export type Observe = <Value extends object>(
  query: (signal: AbortSignal) => Promise<Value>,
) => Promise<Observation<Value>>;

/** The concurrency grows with the timeout, so that each query can use the same CPU time in both attempts. */
const firstAttempt = { timeout: seconds(2.5), concurrency: 64 };
const secondAttempt = { timeout: seconds(10), concurrency: 256 };

/**
 * Creates a queue for queries. A query that fails is repeated once with a longer timeout. Each timeout starts when the
 * query leaves the queue, so the size of the rack does not shorten it.
 */
export function createObserver(clock: Pick<Clock, 'sleep'>): Observe {
  const queueFor = ({ timeout, concurrency }: typeof firstAttempt): Observe => {
    const limit = pLimit(concurrency);
    return (query) => limit(() => attempt(query, scaleTimeout(timeout), clock));
  };
  const [first, second] = [queueFor(firstAttempt), queueFor(secondAttempt)];
  let firstAttempts: Promise<unknown> = Promise.resolve();
  return async (query) => {
    const observing = first(query);
    firstAttempts = Promise.allSettled([firstAttempts, observing]).then(() => undefined);
    const observed = await observing;
    if (!isNoResponse(observed)) return observed;
    // Second attempts wait their turn: their added load would make the remaining first attempts time out too.
    await firstAttempts;
    return second(query);
  };
}

/** Races the query against its timeout, because it may not honor the abort signal promptly. */
async function attempt<Value extends object>(
  query: (signal: AbortSignal) => Promise<Value>,
  timeout: Millis,
  clock: Pick<Clock, 'sleep'>,
): Promise<Observation<Value>> {
  const ended = new AbortController();
  const timedOut: NoResponse = { failure: 'timeout', silence: `timed out after ${timeout / 1000}s` };
  try {
    return await Promise.race([
      query(ended.signal).catch(noResponseFrom),
      clock.sleep(timeout, ended.signal).then(() => timedOut),
    ]);
  } finally {
    ended.abort();
  }
}

const certificateFaultCodes = new Set([
  'talos/foreign-certificate',
  'talos/keys-expired',
  'talos/certificate-out-of-date',
]);

function noResponseFrom(thrown: unknown): NoResponse {
  const fault = faultFrom(thrown);
  if (fault.kind === 'bug') throw fault;
  if (fault.code === 'rack/no-kubernetes-credentials')
    return { failure: 'timeout', silence: fault.message, isExplained: true };
  if (fault.code === 'talos/proxy-failed')
    return { failure: 'timeout', silence: 'no control plane responds to proxy the request' };
  if (fault.isTimeout) return { failure: 'timeout', silence: 'timed out' };
  if (fault.code === 'talos/unreachable') return { failure: 'refusal', silence: 'connection failed' };
  return {
    failure: 'refusal',
    silence: fault.message,
    isExplained: true,
    ...(certificateFaultCodes.has(fault.code) && { isCertificateError: true }),
  };
}
