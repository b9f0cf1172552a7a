import { describe, expect, it } from 'vitest';
import { bootEntryGate } from './boot-entry-gate.ts';

const never = new AbortController().signal;
const evaluate = (entries: object, isWritten = false) => bootEntryGate('cp-1').check({ entries, isWritten }, never);

describe('bootEntryGate', () => {
  it.each([
    ['the default boot entry is the running one', { booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.8.efi' }],
    [
      'the firmware wrote the entry name in a different case',
      { booted: 'talos-v1.13.8.efi', next: 'Talos-v1.13.8.efi' },
    ],
    ['the machine has no UEFI and therefore no boot entries', {}],
  ])('passes when %s', async (_what, entries) => {
    expect(await evaluate(entries)).toEqual({ kind: 'pass' });
  });

  // The state after a new version hung and the previous one was selected by hand. An upgrade would delete the running
  // version.
  it('stops the upgrade when the default boot entry is not the running one', async () => {
    const answer = await evaluate({ booted: 'talos-v1.13.8.efi', next: 'Talos-v1.13.6.efi' });
    expect(answer).toMatchObject({ kind: 'stop', fault: { code: 'agent/other-system-next' } });
  });

  it('passes when the default boot entry was written by this upgrade', async () => {
    expect(await evaluate({ booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.9.efi' }, true)).toEqual({ kind: 'pass' });
  });

  it('waits while the previous upgrade can still fall back', async () => {
    const entries = { booted: 'Talos-v1.13.9.efi', next: 'Talos-v1.13.9.efi', fallback: 'Talos-v1.13.8.efi' };
    expect(await evaluate(entries)).toMatchObject({ kind: 'wait' });
  });
});
