import { expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { HttpDownloadCall } from '../../core/ports.ts';
import { minutes } from '../../core/values/millis.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { silenceAlerts } from './silence-alerts.ts';

const alerts = { alertmanager: 'http://alerts.example:9093/', matchers: { cluster: 'lab' } };

/** A fake Alertmanager and the requests that it received. */
async function silence(status = 200, deleteStatus = status) {
  const clock = new VirtualClock();
  const calls: HttpDownloadCall[] = [];
  const events: Event[] = [];
  const end = await silenceAlerts({
    ...{ spec: { name: 'lab', alerts }, run: 'a1b2c3', clock, emit: (event) => void events.push(event) },
    async openHttp(call) {
      calls.push(call);
      const body = (async function* () {
        yield new TextEncoder().encode('{"silenceID":"s-1"}');
      })();
      return { status: call.method === 'DELETE' ? deleteStatus : status, headers: {}, body };
    },
  });
  const bodies = () =>
    calls.flatMap(({ body }) => (body === undefined ? [] : [JSON.parse(body) as { endsAt: string }]));
  return { clock, calls, told: events, end, bodies };
}

it('keeps a short silence renewed for the duration of the run', async () => {
  const { clock, calls, end, bodies } = await silence();
  const startedAt = clock.now().getTime();
  await clock.sleep(minutes(5));
  expect(bodies()).toMatchObject([
    {
      matchers: [{ name: 'cluster', value: 'lab', isRegex: false }],
      comment: expect.stringContaining('a1b2c3') as string,
    },
    { id: 's-1' },
    { id: 's-1' },
  ]);
  expect(bodies().map(({ endsAt }) => (Date.parse(endsAt) - startedAt) / minutes(1))).toEqual([5, 7, 9]);
  await end();
  expect(calls.at(-1)).toEqual({ method: 'DELETE', url: 'http://alerts.example:9093/api/v2/silence/s-1' });
});

it('warns and continues when Alertmanager is unreachable', async () => {
  const { told: events, end } = await silence(500);
  expect(events).toMatchObject([{ type: 'plan.doubted', reason: mentioning('Alertmanager', 500) }]);
  await end();
});

it('warns when the silence cannot be removed', async () => {
  const { told: events, end } = await silence(200, 503);
  await end();
  expect(events).toMatchObject([{ type: 'plan.doubted', reason: mentioning(503) }]);
});
