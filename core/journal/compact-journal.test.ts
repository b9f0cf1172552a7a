import { describe, expect, it } from 'vitest';
import { compactEntries } from './compact-journal.ts';
import { hashEntry, type JournalRecord } from './journal-entry.ts';

const removed = (...macs: string[]): JournalRecord => ({ type: 'machine.removed', machine: 'cp-2', macs });
const released = (macs?: string[]): JournalRecord => ({
  type: 'machine.released',
  machine: 'cp-2',
  reason: 'mended',
  ...(macs === undefined ? {} : { macs }),
});
const frozen: JournalRecord = { type: 'machine.frozen', machine: 'cp-2', reason: 'it boots in circles' };

/** The records that survive compaction. */
function keptOf(...records: JournalRecord[]): JournalRecord[] {
  const entries = records.map((record, at) =>
    hashEntry({ seq: at + 1, at: '2026-09-11T10:00:00.000Z', record, prev: '' }),
  );
  const checkpoint = compactEntries(entries, '2026-09-12T10:00:00.000Z')?.record;
  return checkpoint?.type === 'journal.compacted' ? checkpoint.kept.map(({ record }) => record) : [];
}

describe('compactEntries', () => {
  it('retains each of several machines removed under the same name', () => {
    expect(keptOf(removed('mac-1'), removed('mac-2'))).toEqual([removed('mac-1'), removed('mac-2')]);
    expect(keptOf(removed('mac-1', 'mac-2'), removed('mac-2', 'mac-1'))).toHaveLength(1);
  });

  it('retains a removed machine when another with the same name is released', () => {
    expect(keptOf(removed('mac-1'), frozen, released([]))).toEqual([removed('mac-1'), released([])]);
    expect(keptOf(removed('mac-1'), removed('mac-2'), released(['mac-2']))).toContainEqual(removed('mac-1'));
  });

  it('retains a freeze when a removed machine with the same name is released', () => {
    expect(keptOf(removed('mac-1'), frozen, released(['mac-1']))).toContainEqual(frozen);
  });

  it('retains a legacy release, which applies to the whole name, after the records it releases', () => {
    expect(keptOf(removed('mac-1'), released(), removed('mac-2'), frozen)).toEqual([
      removed('mac-1'),
      released(),
      removed('mac-2'),
      frozen,
    ]);
  });
});
