import { describe, expect, it } from 'vitest';
import type { JournalRecord } from '../../core/journal/journal.ts';
import { decideRelease } from './decide-release.ts';

const entriesOf = (...records: JournalRecord[]) =>
  records.map((record) => ({ at: '2026-09-11T10:00:00.000Z', record }));
const removed = (...macs: string[]): JournalRecord => ({ type: 'machine.removed', machine: 'cp-2', macs });
const installed: JournalRecord = { type: 'step.started', step: 'install/cp-2', memory: { macs: 'mac-9' } };
const frozen: JournalRecord = { type: 'machine.frozen', machine: 'cp-2', reason: 'it boots in circles' };

describe('decideRelease', () => {
  it('resolves a name to the removed machine while no other machine has that name', () => {
    expect(decideRelease(entriesOf(removed('mac-2', 'mac-22')), 'cp-2')).toEqual(['mac-2', 'mac-22']);
    expect(decideRelease(entriesOf(removed('mac-2')), 'cp-3')).toBeUndefined();
  });

  it('always resolves a reused name to the frozen machine, never to the removed one', () => {
    const entries = entriesOf(removed('mac-2'), installed, frozen);
    expect(decideRelease(entries, 'cp-2')).toEqual([]);
    entries.push(...entriesOf({ type: 'machine.released', machine: 'cp-2', reason: 'boot order', macs: [] }));
    expect(decideRelease(entries, 'cp-2')).toBeUndefined();
    expect(decideRelease(entries, 'cp-2', 'mac-2')).toEqual(['mac-2']);
  });

  it('resolves a name to the last machine removed under it, and a MAC address to any of them', () => {
    const entries = entriesOf(removed('mac-2'), installed, removed('mac-9'));
    expect(decideRelease(entries, 'cp-2')).toEqual(['mac-9']);
    expect(decideRelease(entries, 'cp-2', 'mac-2')).toEqual(['mac-2']);
    expect(decideRelease(entries, 'cp-2', 'mac-7')).toBeUndefined();
  });

  it('treats a machine that was frozen and then removed as removed', () => {
    expect(decideRelease(entriesOf(frozen, removed('mac-2')), 'cp-2')).toEqual(['mac-2']);
  });
});
