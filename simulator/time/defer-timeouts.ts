import { type Millis, millis } from '../../core/values/millis.ts';

/**
 * Called when a timeout starts. The function that it returns is called once the span has passed in real time, and the
 * timeout expires when that resolves.
 */
export type DeferTimeout = (span: Millis) => () => Promise<void>;

/**
 * Defers every `AbortSignal.timeout` of this process, which is how requests time out in real time. Without it, a busy
 * host makes a simulated machine look unreachable. Returns a function that undoes it.
 */
export function deferTimeouts(defer: DeferTimeout): () => void {
  const inRealTime = AbortSignal.timeout.bind(AbortSignal);
  AbortSignal.timeout = (span) => {
    const [real, deferred, rest] = [inRealTime(span), new AbortController(), defer(millis(span))];
    real.addEventListener('abort', () => void rest().then(() => deferred.abort(real.reason)));
    return deferred.signal;
  };
  return () => {
    AbortSignal.timeout = inRealTime;
  };
}
