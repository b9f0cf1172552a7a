import { expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { judgeCluster } from '../status/judge-cluster.ts';
import { nextCommands } from '../status/next-commands.ts';
import { well } from '../status/testing/well-cluster.ts';
import { tellWebhook } from './tell-webhook.ts';
import { watchCluster } from './watch-cluster.ts';

const silent: StatusLine = {
  ...{ severity: 'warning', part: 'machines', kind: 'machine-silent' },
  ...{ says: 'cp-2 is silent.', next: 'rackwright recover' },
};

/** Watches for as many looks as there are; the webhook answers with these codes, one after another. */
async function watch(looks: readonly (readonly StatusLine[])[], answers: number[], files = new MemoryFiles()) {
  const clock = new VirtualClock();
  const leaving = new AbortController();
  const events: Event[] = [];
  const told: { text: string }[] = [];
  const place = { url: 'https://ops.example/hook', rack: 'rack-7', stateDirectory: '/state' };
  let at = 0;
  await watchCluster({
    async look() {
      const lines = looks[at++];
      if (at === looks.length) leaving.abort();
      return lines ?? [];
    },
    tell: (troubles) =>
      tellWebhook(place, troubles, {
        ...{ files, clock },
        async openHttp({ body = '' }) {
          told.push(JSON.parse(body) as { text: string });
          return { status: answers.shift() ?? 200, headers: {}, body: (async function* () {})() };
        },
      }),
    ...{ emit: (event) => events.push(event), clock, signal: leaving.signal },
  });
  return { events: events.map((event) => ('isOver' in event ? event.isOver : event.type)), told, files };
}

it('tells the webhook again until it has understood, and then no more, also after a new start', async () => {
  const first = await watch([[silent], [silent], [silent], [silent], []], [503]);
  expect(first.events).toEqual([false, 'plan.doubted']);
  expect(first.told.map(({ text }) => text)).toEqual(
    Array.from({ length: 2 }, () => 'rack-7: warning: cp-2 is silent. → rackwright recover'),
  );
  const second = await watch([[silent], [silent], [], [], []], [], first.files);
  expect(second.events).toEqual([false, true]);
  expect(second.told.map(({ text }) => text)).toEqual(['rack-7: over: cp-2 is silent.']);
});

it('warns of a certificate 60, 30 and 7 days before its end, and on no other day', async () => {
  const next = nextCommands({ rackFile: 'lab.yaml', kubeconfig: '', talosconfig: '' });
  const looks = Array.from({ length: 70 }, (_, at) => 70 - at).flatMap((daysLeft) => {
    const lines = judgeCluster({ ...well, certificates: [{ name: 'CA', daysLeft, verdict: 'good' }] }, next);
    return [lines, lines];
  });
  const { told } = await watch(looks, []);
  expect(told.map(({ text }) => /^rack-7: (\w+): .* (\d+) days/.exec(text)?.slice(1).join(' '))).toEqual([
    'notice 60',
    'warning 30',
    'critical 7',
  ]);
});
