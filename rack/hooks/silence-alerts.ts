import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Clock, HttpDownload, OpenHttp } from '../../core/ports.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Millis, minutes, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';

/** A silence expires this long after its run is killed. */
const silenceDuration: Millis = minutes(5);
const renewEvery: Millis = minutes(2);
const requestTimeout: Millis = seconds(10);

export interface SilenceAlerts {
  readonly spec: Pick<RackSpec, 'name' | 'alerts'>;
  /** The run ID. */
  readonly run: string;
  readonly openHttp: OpenHttp;
  readonly clock: Pick<Clock, 'now' | 'sleep'>;
  readonly emit: Emit;
}

/**
 * Silences alerts until the returned function resolves. The silence is short and renewed periodically, so it expires if
 * the run is killed. An unreachable Alertmanager causes a warning and a retry, but never blocks the run. In API v2,
 * updating a silence requires its ID and original start time.
 */
export async function silenceAlerts({ spec, run, openHttp, clock, emit }: SilenceAlerts): Promise<() => Promise<void>> {
  const { name: rack, alerts } = spec;
  if (alerts === undefined) return async () => undefined;
  const base = `${alerts.alertmanager.replace(/\/+$/, '')}/api/v2`;
  const startsAt = clock.now().toISOString();
  let id: string | undefined;
  const call = async (what: Parameters<OpenHttp>[0]): Promise<string> => {
    const answer = await openHttp(what, AbortSignal.timeout(scaleTimeout(requestTimeout)));
    const text = await textOf(answer);
    if (answer.status !== 200) throw new Error(`Alertmanager returned HTTP ${answer.status}: ${text.slice(0, 200)}`);
    return text;
  };
  const renew = async () => {
    const endsAt = clock.now();
    endsAt.setTime(endsAt.getTime() + silenceDuration);
    const body = JSON.stringify({
      ...(id === undefined ? {} : { id }),
      matchers: Object.entries(alerts.matchers).map(([label, value]) => ({
        ...{ name: label, value, isRegex: false, isEqual: true },
      })),
      startsAt,
      endsAt: endsAt.toISOString(),
      createdBy: 'rackwright',
      comment: `Rackwright changes machines of ${rack} (run ${run})`,
    });
    const headers = { 'content-type': 'application/json' };
    const text = await call({ method: 'POST', url: `${base}/silences`, headers, body });
    id = (JSON.parse(text) as { silenceID: string }).silenceID;
  };
  const warn = (thrown: unknown) =>
    emit({ type: 'plan.doubted', reason: `Alerts are not silenced: ${faultFrom(thrown).message}` });

  const ended = new AbortController();
  await renew().catch(warn);
  const renewing = (async () => {
    for (;;) {
      await clock.sleep(renewEvery, ended.signal);
      if (ended.signal.aborted) return;
      await renew().catch(warn);
    }
  })();
  return async () => {
    ended.abort();
    await renewing;
    if (id === undefined) return;
    await call({ method: 'DELETE', url: `${base}/silence/${id}` }).catch((thrown: unknown) =>
      emit({
        type: 'plan.doubted',
        reason: `Alerts stay silenced until the silence expires: ${faultFrom(thrown).message}`,
      }),
    );
  };
}

async function textOf({ body }: HttpDownload): Promise<string> {
  const chunks: Uint8Array[] = [];
  for await (const chunk of body) chunks.push(chunk);
  return new TextDecoder().decode(Buffer.concat(chunks));
}
