import { parseTimestamp } from '../values/timestamp.ts';
import type { JournalEntry, JournalRecord } from './journal-entry.ts';

/** A journal entry in the form in which computers exchange it. */
export interface PortableEntry {
  /** The entry's hash in the journal that first recorded it. */
  readonly id: string;
  /** Its position among the entries of all journals. */
  readonly order: number;
  readonly at: string;
  readonly record: JournalRecord;
}

/**
 * Returns a function that converts the entries of one journal, which it must be given in file order. `order` is a
 * hybrid logical clock: an entry follows everything that its writer had seen, even if that writer's clock is behind,
 * and entries that were written independently are ordered by time. Inferred records precede all others, because
 * another journal may know better.
 */
export function portableEntries(): (entry: JournalEntry) => PortableEntry {
  let latest = 0;
  return ({ hash, seq, at, record: { origin, ...record } }) => {
    const order = origin?.order ?? (record.isInferred ? seq : Math.max(parseTimestamp(at) ?? 0, latest + 1));
    latest = Math.max(latest, order);
    return { id: origin?.id ?? hash, order, at, record };
  };
}

export const byOrder = (one: PortableEntry, other: PortableEntry): number =>
  one.order - other.order || (one.id < other.id ? -1 : 1);

/** Sorts the entries of one journal, so that journals with the same entries give the same state. */
export function inCausalOrder(written: readonly JournalEntry[]): JournalEntry[] {
  if (written.every(({ record }) => record.origin === undefined)) return [...written];
  const toPortable = portableEntries();
  return written
    .map((entry) => ({ entry, portable: toPortable(entry) }))
    .sort((one, other) => byOrder(one.portable, other.portable))
    .map(({ entry }) => entry);
}
