import { describe, expect, it } from 'vitest';
import type { Event } from '../../core/event.ts';
import { Journal } from '../../core/journal/journal.ts';
import { seconds } from '../../core/values/millis.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { MemoryStore } from '../../test/fakes/memory-store.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { followSharedRun } from './follow-run.ts';
import { RunPublisher } from './publish-run.ts';
import { activeRuns, type SharedRun } from './shared-runs.ts';
import { syncState } from './sync-state.ts';

async function startRun(store: MemoryStore, isSharingRequired = false) {
  const ports = { files: new MemoryFiles(), clock: new VirtualClock() };
  const journal = await Journal.open('/journal.jsonl', ports);
  await journal.append({ type: 'step.confirmed', step: 'bootstrap-etcd' });
  const events: Event[] = [];
  const emit = (event: Event) => void events.push(event);
  const options = { store, journal, stateDirectory: '/state', run: 'abc', readOnly: false, isSharingRequired, emit };
  return { ...ports, journal, events, sync: await syncState(options, ports) };
}

const start = { type: 'step.started', step: 'upgrade/node-1' } as const;

describe('a run', () => {
  it('publishes the start of a step before the step can act', async () => {
    const store = new MemoryStore();
    const { journal, sync } = await startRun(store);
    await journal.append(start);
    expect(store.writes).toContain('journal.node-1');
    await sync.close();
  });

  it('warns and goes on while Kubernetes is down, and publishes when it is back', async () => {
    const store = Object.assign(new MemoryStore(), { isDown: true });
    const { journal, sync, events, clock } = await startRun(store);
    await journal.append(start);
    expect(events.map(({ type }) => type)).toEqual(['plan.doubted']);
    store.isDown = false;
    await clock.sleep(seconds(11));
    expect(store.writes).toContain('journal.node-1');
    await sync.close();
  });

  it('that must share its journal starts no step while Kubernetes is down', async () => {
    const store = new MemoryStore();
    const { journal, sync } = await startRun(store, true);
    store.isDown = true;
    await expect(journal.append(start)).rejects.toMatchObject({ code: 'kube/unreachable' });
    await sync.close();
  });
});

describe('a published run', () => {
  function publish(store: MemoryStore, clock: VirtualClock, id: string) {
    const host = { name: 'laptop', isClockSynchronized: async () => true };
    const started = { type: 'run.started', command: 'rackwright upgrade', rack: 'lab', machines: [] } as const;
    const publisher = new RunPublisher(started, '/state', { clock, host });
    publisher.connect({ store, id, hasCluster: () => true });
    publisher.note({ type: 'plan.approved', plan: 'p' });
    return publisher;
  }

  it('is followed with every event once, across chunks and an API outage', async () => {
    const [store, clock] = [new MemoryStore(), new VirtualClock()];
    const publisher = publish(store, clock, 'abc');
    await clock.sleep(seconds(1));
    const followed = Array.fromAsync(followSharedRun(store, { id: 'abc' }, { clock }, new AbortController().signal));
    const steps = Array.from({ length: 100 }, (_, at) => `step-${at}`);
    for (const [at, step] of steps.entries()) {
      store.isDown = at > 20 && at < 90;
      publisher.note({ type: 'step.started', step, title: 'x'.repeat(3000) });
      await clock.sleep(seconds(1));
    }
    await publisher.close();
    expect((await followed).flatMap((one) => ('step' in one ? one.step : []))).toEqual(steps);
    expect(store.objects.has('run-abc-3')).toBe(true);
  });

  it('is no longer followed once its heartbeat stops', async () => {
    const [store, clock] = [new MemoryStore(), new VirtualClock()];
    const publisher = publish(store, clock, 'abc');
    await clock.sleep(seconds(1));
    const frozen = new MemoryStore();
    for (const [name, object] of store.objects) frozen.objects.set(name, object);
    await publisher.close();
    const events = await Array.fromAsync(
      followSharedRun(frozen, { id: 'abc' }, { clock }, new AbortController().signal),
    );
    expect(events.map(({ type }) => type)).toEqual(['run.started', 'plan.approved']);
  });

  it('is over once a later run has taken its lock, even if it could not say so', async () => {
    const [store, clock] = [new MemoryStore(), new VirtualClock()];
    const runs: SharedRun[] = [];
    for (const id of ['cut-off', 'later']) {
      const publisher = publish(store, clock, id);
      publisher.note({ type: 'step.done', step: 'claim-cluster', title: '', alreadyDone: false });
      await publisher.close();
      runs.unshift({ ...(await store.get<SharedRun>(`run-${id}`))!, isFinished: false });
      await clock.sleep(seconds(1));
    }
    expect((await activeRuns(runs, { clock })).map(({ id }) => id)).toEqual(['later']);
  });

  it('replaces the oldest ones', async () => {
    const [store, clock] = [new MemoryStore(), new VirtualClock()];
    for (const id of 'abcdef') {
      await publish(store, clock, id).close();
      await clock.sleep(seconds(1));
    }
    expect([...store.objects.keys()]).toEqual(['run-c', 'run-d', 'run-e', 'run-f']);
  });
});
