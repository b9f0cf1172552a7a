import { expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import type { StatusLine } from '../../core/status-line.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { evaluateStatus } from '../status/evaluate-status.ts';
import { nextCommands } from '../status/next-commands.ts';
import { healthyCluster } from '../status/testing/healthy-cluster.ts';
import { notifyWebhook } from './notify-webhook.ts';
import { watchCluster } from './watch-cluster.ts';

const unreachable: StatusLine = {
  ...{ severity: 'warning', part: 'machines', kind: 'machine-silent' },
  ...{ says: 'cp-2 is unreachable.', next: 'rackwright recover' },
};

/** Runs one poll per given result. The webhook responds with the given status codes in order. */
async function watch(samples: readonly (readonly StatusLine[])[], answers: number[], files = new MemoryFiles()) {
  const clock = new VirtualClock();
  const leaving = new AbortController();
  const events: Event[] = [];
  const notifications: { text: string }[] = [];
  const place = { url: 'https://ops.example/hook', rack: 'rack-7', stateDirectory: '/state' };
  let at = 0;
  await watchCluster({
    async poll() {
      const lines = samples[at++];
      if (at === samples.length) leaving.abort();
      return lines ?? [];
    },
    notify: (problems) =>
      notifyWebhook(place, problems, {
        ...{ files, clock },
        async openHttp({ body = '' }) {
          notifications.push(JSON.parse(body) as { text: string });
          return { status: answers.shift() ?? 200, headers: {}, body: (async function* () {})() };
        },
      }),
    ...{ emit: (event) => events.push(event), clock, signal: leaving.signal },
  });
  return { events: events.map((event) => ('isOver' in event ? event.isOver : event.type)), told: notifications, files };
}

it('retries the webhook until it accepts, and does not resend after a restart', async () => {
  const first = await watch([[unreachable], [unreachable], [unreachable], [unreachable], []], [503]);
  expect(first.events).toEqual([false, 'plan.doubted']);
  expect(first.told.map(({ text }) => text)).toEqual(
    Array.from({ length: 2 }, () => 'rack-7: warning: cp-2 is unreachable. → rackwright recover'),
  );
  const second = await watch([[unreachable], [unreachable], [], [], []], [], first.files);
  expect(second.events).toEqual([false, true]);
  expect(second.told.map(({ text }) => text)).toEqual([mentioning('rack-7', 'resolved', 'cp-2')]);
});

it('warns 60, 30 and 7 days before a certificate expires, and on no other day', async () => {
  const next = nextCommands({ rackFile: 'lab.yaml', kubeconfig: '', talosconfig: '' });
  const samples = Array.from({ length: 70 }, (_, at) => 70 - at).flatMap((daysLeft) => {
    const lines = evaluateStatus(
      { ...healthyCluster, certificates: [{ name: 'CA', daysLeft, verdict: 'good' }] },
      next,
    );
    return [lines, lines];
  });
  const { told: notifications } = await watch(samples, []);
  expect(notifications.map(({ text }) => /^rack-7: (\w+): .* (\d+) days/.exec(text)?.slice(1).join(' '))).toEqual([
    'notice 60',
    'warning 30',
    'critical 7',
  ]);
});

it('recognizes the open problems in a told.json that version 0.1.0 wrote', async () => {
  const expiring: StatusLine = { severity: 'warning', part: 'certificates', kind: 'certificate-ends-soon', says: '' };
  const stored = [
    { ...unreachable, says: 'cp-1 does not answer: no answer in 2.5 s.' },
    { ...unreachable, says: 'cp-2 does not answer: no answer in 2.5 s.' },
    { ...expiring, says: 'A certificate ends in 20 days (talosconfig: client of context lab).' },
  ];
  const files = new MemoryFiles();
  await files.writeAtomically('/state/told.json', JSON.stringify(stored), 0o600);
  const now = [
    ...['cp-10', 'cp-2'].map((name) => ({ ...unreachable, subject: name, machines: [name], says: `${name} is down.` })),
    { ...expiring, subject: 'talosconfig client' },
  ];
  const { told: notifications } = await watch([now, now, now, now], [], files);
  expect(notifications).toMatchObject([{ begun: [{ subject: 'cp-10' }], over: [stored[0]] }]);
});
