import { faultFrom } from '../../core/fault.ts';
import type { Clock, OpenHttp } from '../../core/ports.ts';
import type { Millis } from '../../core/values/millis.ts';

/**
 * Probes an Image Factory. Returns the problem, such as `returned HTTP 503`, or `undefined` if it responds within the
 * timeout. Never rejects.
 */
export async function probeFactory(
  factory: string,
  { openHttp, clock, waitTimeout }: { openHttp: OpenHttp; clock: Pick<Clock, 'sleep'>; waitTimeout: Millis },
): Promise<string | undefined> {
  const controller = new AbortController();
  const timedOut = clock.sleep(waitTimeout, controller.signal).then(() => 'timed out');
  const url = `${factory.replace(/\/+$/, '')}/versions`;
  const answer = openHttp({ method: 'GET', url, isSingleAttempt: true }, controller.signal).then(
    ({ status }) => (status === 200 ? undefined : `returned HTTP ${status}`),
    (thrown: unknown) => `is unreachable (${faultFrom(thrown).message})`,
  );
  const why = await Promise.race([answer, timedOut]);
  controller.abort();
  return why;
}
