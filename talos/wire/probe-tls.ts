import { connect, type SecureVersion, type TLSSocket } from 'node:tls';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { anonymousTlsContext } from './anonymous-tls-context.ts';
import { hostAndPort, portOf, type TalosTarget } from './open-channel.ts';
import { talosCancelled, talosUnreachable } from './talos-faults.ts';

export interface ProbeOptions {
  readonly signal?: AbortSignal;
  /** Defaults to 10 s. */
  readonly deadline?: Millis;
}

/** Defines a TLS probe. `watch` listens on the socket, and the first call to `learn` or `fail` settles the result. */
export interface Probe<Learned> {
  readonly minVersion: SecureVersion;
  readonly watch: (socket: TLSSocket, learn: (what: Learned) => void, fail: (reason: string) => void) => void;
}

/**
 * Performs one TLS handshake without verifying the server, presenting a certificate or sending data. Throws
 * `talos/unreachable` for any error that the probe does not handle, and `talos/cancelled`.
 */
export function probeTls<Learned>(
  target: Pick<TalosTarget, 'address' | 'port'>,
  { signal, deadline = seconds(10) }: ProbeOptions,
  { minVersion, watch }: Probe<Learned>,
): Promise<Learned> {
  const about = { at: hostAndPort(target), call: 'a TLS handshake' };
  const learned = Promise.withResolvers<Learned>();
  const fail = (reason: string) => learned.reject(talosUnreachable({ ...about, reason }, { isTimeout: late.aborted }));
  const late = AbortSignal.timeout(scaleTimeout(deadline));
  const either = signal === undefined ? late : AbortSignal.any([signal, late]);
  const onAbort = () =>
    signal?.aborted ? learned.reject(talosCancelled({ ...about, reason: 'cancelled' })) : fail('no answer in time');
  const socket = connect({
    host: target.address,
    port: portOf(target),
    rejectUnauthorized: false,
    secureContext: anonymousTlsContext(minVersion),
    ALPNProtocols: ['h2'],
  });
  watch(socket, learned.resolve, fail);
  socket.on('error', (error: Error) => fail(error.message));
  socket.once('close', () => fail('the connection was closed'));
  either.addEventListener('abort', onAbort, { once: true });
  if (either.aborted) onAbort();
  return learned.promise.finally(() => {
    either.removeEventListener('abort', onAbort);
    socket.destroy();
  });
}
