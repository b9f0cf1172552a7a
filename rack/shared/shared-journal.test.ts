import { describe, expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { MemoryStore } from '../../test/fakes/memory-store.ts';
import { controlStateOf, issueControlRequest, readControlRequests } from '../control/control-requests.ts';
import { recordFoundMachine } from '../memory/found-cluster.ts';
import { lastStarted } from '../memory/last-started.ts';
import { rackMemory } from '../memory/rack-memory.ts';
import { syncControl } from './shared-control.ts';
import { SharedJournal } from './shared-journal.ts';

/** A computer whose clock stands at this hour. */
async function computer(store: MemoryStore, hour: number) {
  const ports = { files: new MemoryFiles(), clock: { now: () => new Date(Date.UTC(2026, 0, 1, hour)) } };
  const open = () => Journal.open('/journal.jsonl', ports);
  const journal = await open();
  const shared = new SharedJournal(journal, store);
  return {
    ...ports,
    open,
    journal,
    memory: rackMemory(journal),
    sync: () => shared.pull().then(() => shared.push()),
    push: () => shared.push(),
    control: async () => {
      await syncControl(store, { stateDirectory: '/state' }, ports.files);
      return controlStateOf(await readControlRequests('/state', ports.files));
    },
  };
}

async function pair(first: number, second: number) {
  const store = new MemoryStore();
  return { store, alice: await computer(store, first), bob: await computer(store, second) };
}

const step = 'upgrade/node-1';

describe('the shared journal', () => {
  it('gives another computer a started step with its memory, also after a restart', async () => {
    const { alice, bob } = await pair(1, 2);
    await alice.journal.append({ type: 'step.started', step, memory: { bootMark: 'one' } });
    await alice.sync();
    await bob.sync();
    for (const journal of [bob.journal, await bob.open()])
      expect(journal.pastOf(step)).toEqual({ uncertain: true, confirmed: false, memory: { bootMark: 'one' } });
  });

  it('writes nothing to the cluster for reading the machines before an upgrade', async () => {
    const { alice, store } = await pair(1, 2);
    await alice.journal.append({ type: 'step.confirmed', step: 'answer/node-1' });
    await alice.sync();
    expect((await store.list('journal')).size).toBe(0);
  });

  it('orders a record after those that its writer had seen, even if its clock is behind', async () => {
    const { alice, bob } = await pair(9, 2);
    await alice.journal.append({ type: 'step.started', step });
    await alice.sync();
    await bob.sync();
    await bob.journal.append({ type: 'step.confirmed', step });
    await bob.sync();
    await alice.sync();
    expect(alice.journal.pastOf(step)).toMatchObject({ uncertain: false, confirmed: true });
  });

  it('does not let records that were published late override newer ones, even after compaction', async () => {
    const { alice, bob } = await pair(1, 2);
    for (const id of [step, step, step, 'cordon/node-1'])
      await alice.journal.append({ type: 'step.started', step: id });
    for (const type of ['step.started', 'step.started', 'step.started', 'step.confirmed'] as const)
      await bob.journal.append({ type, step });
    await bob.sync();
    await alice.sync();
    await bob.sync();
    expect(await bob.journal.compact(bob.files)).toBeDefined();
    await bob.journal.append({ type: 'run.ended', outcome: 'done' });
    for (const journal of [alice.journal, bob.journal, await bob.open()])
      expect([journal.pastOf(step).uncertain, lastStarted(journal, [step, 'cordon/node-1'])]).toEqual([false, step]);
  });

  it('keeps a machine removed although another computer later took it for a member', async () => {
    const { alice, bob } = await pair(1, 2);
    await recordFoundMachine(alice.journal, 'node-1', { macs: ['aa'] });
    await alice.memory.recordRemoval('node-1', ['aa']);
    await recordFoundMachine(bob.journal, 'node-1', { macs: ['aa'], isUnverified: true });
    expect(bob.memory.findRemoved(['aa'])).toBeUndefined();
    await alice.sync();
    await bob.sync();
    expect([bob.memory.findRemoved(['aa'])?.name, bob.memory.installOf('node-1').wasStarted]).toEqual([
      'node-1',
      false,
    ]);
    await bob.memory.release('node-1', 'wiped', ['aa']);
    await bob.sync();
    await alice.sync();
    expect(alice.memory.removedMachines()).toEqual([]);
  });

  it('shares the approved settings, but not the approval of a disk', async () => {
    const { alice, bob } = await pair(1, 2);
    const settings = { 'talos.version': 'v1.13.9' };
    await alice.memory.recordApproval({ plan: 'p', by: 'prompt', disks: { 'node-1': 'sda' }, found: {}, settings });
    await alice.sync();
    await bob.sync();
    expect([bob.memory.lastPlan()?.settings, bob.memory.approvedDisks().size]).toEqual([settings, 0]);
  });

  it('writes only the machines that changed, and restores a copy that was lost', async () => {
    const { store, alice } = await pair(1, 2);
    for (const name of ['a', 'b', 'c']) await alice.journal.append({ type: 'step.started', step: `upgrade/${name}` });
    await alice.sync();
    store.writes.length = 0;
    await alice.journal.append({ type: 'step.confirmed', step: 'upgrade/b' });
    await alice.push();
    await alice.sync();
    expect(store.writes).toEqual(['journal.b']);
    store.objects.clear();
    await alice.sync();
    expect([...store.objects.keys()]).toEqual(['journal.a', 'journal.b', 'journal.c']);
  });
});

describe('shared pauses and locks', () => {
  it('can be lifted by a computer whose clock is behind', async () => {
    const { alice, bob } = await pair(9, 2);
    await issueControlRequest('/state', { order: 'pause', reason: 'alert' }, alice);
    await issueControlRequest('/state', { order: 'lock', machine: 'node-1', reason: 'fan' }, alice);
    await alice.control();
    expect(await bob.control()).toEqual({ paused: 'alert', locked: new Map([['node-1', 'fan']]) });
    await issueControlRequest('/state', { order: 'resume' }, bob);
    await bob.control();
    expect(await alice.control()).toEqual({ locked: new Map([['node-1', 'fan']]) });
  });

  it('do not include the abort of a local run', async () => {
    const { store, alice } = await pair(1, 2);
    await issueControlRequest('/state', { order: 'abort' }, alice);
    await alice.control();
    expect(store.writes).toEqual([]);
  });
});
