import { hashEntry, type JournalEntry, type JournalRecord } from './journal-entry.ts';

/**
 * Builds a checkpoint entry that replaces `entries`. It continues their hash chain, references the last of them, and
 * embeds unchanged those that are still relevant. The state of every step, approved disk and frozen machine is
 * preserved; only the history is dropped. `last` is the last entry in the file.
 */
export function compactEntries(
  entries: readonly JournalEntry[],
  at: string,
  fence?: number,
  last = entries.at(-1),
): JournalEntry | undefined {
  if (last === undefined) return undefined;
  const retained = new Set(latestEntries(entries));
  return hashEntry({
    seq: last.seq + 1,
    at,
    record: {
      type: 'journal.compacted',
      replaces: { entries: entries.length, hash: last.hash },
      kept: entries.filter((entry) => retained.has(entry)),
    },
    prev: last.hash,
    ...(fence === undefined ? {} : { fence }),
  });
}

/** Selects the latest entry for each piece of state. Record types that `stateKeysOf` does not list are always retained. */
function latestEntries(entries: readonly JournalEntry[]): Iterable<JournalEntry> {
  const latest = new Map<string, JournalEntry>();
  for (const entry of entries) for (const key of stateKeysOf(entry.record, entry.seq)) latest.set(key, entry);
  return latest.values();
}

/** The pieces of state that a record sets. A later record with the same key supersedes it. */
export function stateKeysOf(record: JournalRecord, seq: number): readonly string[] {
  switch (record.type) {
    case 'step.failed':
    case 'run.ended':
    case 'journal.compacted':
      return [];
    case 'run.started':
      return ['run'];
    case 'plan.approved':
      return [
        'plan',
        ...Object.keys(record.disks).map((machine) => `disk of ${machine}`),
        ...Object.keys(record.certificates ?? {}).map((machine) => `certificate of ${machine}`),
      ];
    case 'step.started':
      return [
        `start of ${record.step}`,
        ...(record.memory === undefined ? [] : [`memory of ${record.step}`]),
        // A reinstall cancels a removal, even if the name has since passed to another machine.
        ...(record.memory?.['macs'] === undefined ? [] : [`install of ${record.memory['macs']}`]),
      ];
    case 'step.confirmed':
    case 'step.permitted':
      return [`${record.type} ${record.step}`];
    case 'config.sent':
      return [`config of ${record.machine}`];
    case 'machine.frozen':
      return [`freeze of ${record.machine}`];
    case 'machine.removed':
      return [`freeze of ${record.machine}`, `removal of ${record.machine} ${macsKey(record.macs)}`];
    case 'machine.released': {
      // A release must stay after the records it releases: the removed machine may also be known by other MAC addresses
      // or from older records.
      const release = `release of ${record.machine} ${macsKey(record.macs ?? ['all'])}`;
      return record.macs === undefined || record.macs.length === 0
        ? [`freeze of ${record.machine}`, release]
        : [release];
    }
    default:
      return [`entry ${seq}`];
  }
}

/** Several machines may have been removed under one name. */
const macsKey = (macs: readonly string[]) => macs.toSorted().join(' ');
