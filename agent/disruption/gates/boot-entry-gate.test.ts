import { describe, expect, it } from 'vitest';
import { bootEntryGate } from './boot-entry-gate.ts';

const never = new AbortController().signal;
const ask = (entries: object, isWritten = false) => bootEntryGate('cp-1').check({ entries, isWritten }, never);

describe('bootEntryGate', () => {
  it.each([
    ['the next boot takes what runs', { booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.8.efi' }],
    ['firmware wrote the name in another case', { booted: 'talos-v1.13.8.efi', next: 'Talos-v1.13.8.efi' }],
    ['a machine without UEFI has no entries', {}],
  ])('passes when %s', async (_what, entries) => {
    expect(await ask(entries)).toEqual({ kind: 'pass' });
  });

  // As a machine stood after its new system hung and the old one was picked by hand: an upgrade then deleted what ran.
  it('stops an upgrade of a machine whose next boot takes a broken system', async () => {
    const answer = await ask({ booted: 'talos-v1.13.8.efi', next: 'Talos-v1.13.6.efi' });
    expect(answer).toMatchObject({ kind: 'stop', fault: { code: 'agent/other-system-next' } });
  });

  it('lets the system that we wrote ourselves be booted', async () => {
    expect(await ask({ booted: 'Talos-v1.13.8.efi', next: 'Talos-v1.13.9.efi' }, true)).toEqual({ kind: 'pass' });
  });

  it('waits while the last upgrade may still fall back', async () => {
    const entries = { booted: 'Talos-v1.13.9.efi', next: 'Talos-v1.13.9.efi', fallback: 'Talos-v1.13.8.efi' };
    expect(await ask(entries)).toMatchObject({ kind: 'wait' });
  });
});
