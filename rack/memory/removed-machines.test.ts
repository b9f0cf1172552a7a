import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { compactEntries } from '../../core/journal/compact-journal.ts';
import type { JournalRecord } from '../../core/journal/journal.ts';
import { hashEntry } from '../../core/journal/journal-entry.ts';
import { mentions } from '../../test/fakes/mentions.ts';
import { frozenMachines } from './frozen-machines.ts';
import { describeRemoval, macsToHold, removedFinder, removedMachines } from './removed-machines.ts';

const entriesOf = (...records: JournalRecord[]) =>
  records.map((record) => ({ at: '2026-09-11T10:00:00.000Z', record }));
const removed: JournalRecord = { type: 'machine.removed', machine: 'cp-2', macs: ['mac-2', 'mac-22'] };
const installed = (name: string, macs: string): JournalRecord => ({
  type: 'step.started',
  step: `install/${name}`,
  memory: { macs },
});

describe('removedMachines', () => {
  it('holds a machine by each of its MAC addresses, but not a machine that reuses its name', () => {
    const entries = entriesOf(removed, installed('cp-2', 'mac-9'));
    const find = removedFinder({ entries });
    expect([find(['mac-22'])?.name, find(['mac-9'])]).toEqual(['cp-2', undefined]);
    expect(describeRemoval(find(['mac-2'])!)).toMatch(
      mentions('rackwright node release cp-2 RACKFILE --mac mac-2 --reason WHY'),
    );
  });

  it.each<[string, JournalRecord]>([
    ['an operator releases it', { type: 'machine.released', machine: 'cp-2', reason: 'its disk is empty' }],
    ['it is released by MAC address', { type: 'machine.released', machine: 'cp-2', reason: '', macs: ['mac-22'] }],
    ['it is reinstalled', installed('cp-4', 'mac-2')],
  ])('stops holding it once %s', (_what, record) => {
    expect(removedMachines(entriesOf(removed, record))).toEqual([]);
    expect(removedMachines(entriesOf(removed, record, removed))).toHaveLength(1);
  });

  it.each<[string, JournalRecord]>([
    ['is removed', { type: 'machine.removed', machine: 'cp-2', macs: ['mac-9'] }],
    ['was frozen and is released', { type: 'machine.released', machine: 'cp-2', reason: 'boot order', macs: [] }],
    ['was removed and is released', { type: 'machine.released', machine: 'cp-2', reason: 'wiped', macs: ['mac-9'] }],
  ])('still holds it when a machine that reuses its name %s', (_what, record) => {
    const entries = entriesOf(removed, installed('cp-2', 'mac-9'), record);
    expect(removedFinder({ entries })(['mac-2'])).toMatchObject({ name: 'cp-2', isReplaced: true });
  });

  it('retains all its MAC addresses when it is removed again', () => {
    const again: JournalRecord = { type: 'machine.removed', machine: 'cp-4', macs: ['mac-22', 'mac-23'] };
    const find = removedFinder({ entries: entriesOf(removed, again) });
    expect(['mac-2', 'mac-22', 'mac-23'].map((mac) => find([mac])?.name)).toEqual(['cp-2', 'cp-4', 'cp-4']);
    expect(removedMachines(entriesOf(removed, removed))).toHaveLength(1);
  });

  it('prints the release command, without --mac while the name is unambiguous', () => {
    const [one] = removedMachines(entriesOf(removed));
    expect(describeRemoval(one!)).toMatch(mentions('rackwright node release cp-2 RACKFILE --reason WHY'));
  });

  it('preserves removed and frozen machines across journal compaction', () => {
    const name = fc.constantFrom('cp-2', 'cp-3');
    const macs = fc.subarray(['mac-1', 'mac-2', 'mac-3'], { minLength: 1 });
    const record: fc.Arbitrary<JournalRecord> = fc.oneof(
      fc.record({ type: fc.constant('machine.removed' as const), machine: name, macs }),
      fc.record({ type: fc.constant('machine.frozen' as const), machine: name, reason: fc.constant('') }),
      fc.record(
        {
          type: fc.constant('machine.released' as const),
          machine: name,
          reason: fc.constant(''),
          macs: fc.oneof(macs, fc.constant([])),
        },
        { requiredKeys: ['type', 'machine', 'reason'] },
      ),
      fc.tuple(name, macs).map(([one, of]) => installed(one, of.join(' '))),
    );
    fc.assert(
      fc.property(fc.array(record, { minLength: 1, maxLength: 12 }), (records) => {
        const entries = entriesOf(...records).map((entry, at) => hashEntry({ ...entry, seq: at + 1, prev: '' }));
        const checkpoint = compactEntries(entries, '2026-09-12T10:00:00.000Z')?.record;
        const retained = checkpoint?.type === 'journal.compacted' ? checkpoint.kept : [];
        expect(frozenMachines(retained)).toEqual(frozenMachines(entries));
        for (const one of ['mac-1', 'mac-2', 'mac-3']) {
          const known = [retained, entries].map((some) => removedFinder({ entries: some })([one]));
          expect(known[0]).toEqual(known[1]);
        }
      }),
      { numRuns: 1000 },
    );
  });

  it('picks up later removals and survives journal compaction', () => {
    const entries = entriesOf({ type: 'run.ended', outcome: 'done' });
    const find = removedFinder({ entries });
    expect(find(['mac-2'])).toBeUndefined();
    entries.push(...entriesOf(removed));
    expect(find(['mac-2'])?.name).toBe('cp-2');
    entries.shift();
    expect(find(['mac-2'])?.name).toBe('cp-2');
  });
});

describe('macsToHold', () => {
  const earlier = removedMachines(entriesOf(removed));

  it('excludes the MAC addresses of an earlier holder of the name, which a later release must not free', () => {
    expect(macsToHold(['mac-2', 'mac-9'], earlier)).toEqual(['mac-9']);
  });

  it('returns all MAC addresses of a machine whose removal was interrupted', () => {
    expect(macsToHold(['mac-2', 'mac-22'], earlier)).toEqual(['mac-2', 'mac-22']);
  });
});
