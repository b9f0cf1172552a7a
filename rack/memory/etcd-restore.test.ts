import { expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { etcdRestore, releaseStepId, restoreStepId, wipeEtcdStepId } from './etcd-restore.ts';

it('tracks a restore from bootstrap until the controllers are released, and starts the next one clean', async () => {
  const journal = await Journal.open('journal.jsonl', { files: new MemoryFiles(), clock: new VirtualClock() });
  const restore = etcdRestore(journal);
  const stageAfter = async (type: 'step.started' | 'step.confirmed', step: string) => {
    await journal.append({ type, step, ...(step === restoreStepId ? { memory: { machine: 'cp-1' } } : {}) });
    return restore.stage();
  };
  // It had no data, so its step never started.
  expect(await stageAfter('step.confirmed', wipeEtcdStepId('cp-1'))).toBeUndefined();
  expect(await stageAfter('step.started', restoreStepId)).toBe('bootstrap-requested');
  expect(restore.startedOn()).toBe('cp-1');
  expect(await stageAfter('step.confirmed', restoreStepId)).toBe('etcd-running');
  expect(await stageAfter('step.confirmed', releaseStepId)).toBeUndefined();
  await restore.begin('again');
  expect([restore.stage(), journal.pastOf(wipeEtcdStepId('cp-1')).confirmed]).toEqual([undefined, false]);
  expect(await stageAfter('step.confirmed', restoreStepId)).toBe('etcd-running');
});
