import { describe, expect, it } from 'vitest';
import { Journal } from '../../core/journal/journal.ts';
import { digestConfig } from '../../talos/index.ts';
import { exampleSpec } from '../../talos/testing/example-request.ts';
import { fakeSecrets } from '../../talos/testing/fake-secrets.ts';
import { MemoryFiles } from '../../test/fakes/memory-files.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { configRecorder } from './config-recorder.ts';
import { rackMemory } from './rack-memory.ts';
import { isChangedElsewhere } from './sent-config.ts';

const config = (swappiness: string, more = '') =>
  `machine:\n  type: worker\n  token: hunter2-hunter2\n  sysctls:\n    vm.swappiness: "${swappiness}"\n${more}`;
const place = { document: 'main', path: 'machine.sysctls.vm.swappiness' };
const digests = (text: string) => digestConfig(text, { minor: 'v1.13', key: fakeSecrets.clusterSecret });

async function openRecorder() {
  const journal = await Journal.open('/journal', { files: new MemoryFiles(), clock: new VirtualClock() });
  const memory = rackMemory(journal);
  const recorder = configRecorder(exampleSpec(), { memory, secrets: { read: async () => fakeSecrets } });
  return { journal, memory, keep: recorder };
}

describe('last applied config', () => {
  it('is recorded without any of its values', async () => {
    const { journal, keep: recorder } = await openRecorder();
    await recorder('a', { config: config('1'), running: '' });
    expect(JSON.stringify(journal.entries)).not.toMatch(/hunter2|"1"|worker/);
  });

  it.each([
    { what: 'the sent value', runs: config('2'), isElsewhere: false },
    { what: 'the previous value, because the config never arrived', runs: config('1'), isElsewhere: false },
    { what: 'another value', runs: config('3'), isElsewhere: true },
    { what: 'no value', runs: 'machine:\n  type: worker\n', isElsewhere: true },
  ])('detects an external change when the machine has $what', async ({ runs, isElsewhere }) => {
    const { memory, keep: recorder } = await openRecorder();
    await recorder('a', { config: config('2'), running: config('1') });
    expect(isChangedElsewhere(place, digests(runs), memory.sentConfig('a')!)).toBe(isElsewhere);
  });

  it('does not adopt an external change when only another value was applied', async () => {
    const { memory, keep: recorder } = await openRecorder();
    await recorder('a', { config: config('1'), running: '' });
    const theirs = config('3');
    const fixed = config('3', 'cluster:\n  clusterName: lab\n');
    await recorder('a', { config: fixed, running: theirs, isPart: true });
    const sent = memory.sentConfig('a')!;
    expect(isChangedElsewhere(place, digests(fixed), sent)).toBe(true);
    expect(isChangedElsewhere({ document: 'main', path: 'cluster.clusterName' }, digests(fixed), sent)).toBe(false);
  });
});
