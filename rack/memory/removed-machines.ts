import type { JournalEntry } from '../../core/journal/journal.ts';
import { decodeMacs } from './machine-history.ts';

/** A machine that was removed from the cluster while unreachable. Its disk still has its old membership. */
export interface RemovedMachine {
  readonly name: string;
  readonly macs: readonly string[];
  /** Time of removal (ISO 8601). */
  readonly at: string;
  /** Another machine has since been installed or removed under its name, so the name no longer identifies it. */
  readonly isReplaced: boolean;
}

type Entry = Pick<JournalEntry, 'at' | 'record'>;

/**
 * The machines that were removed while unreachable and not released or reinstalled since. They are identified by MAC
 * address, because names can be reused.
 */
export const removedMachines = (entries: readonly Entry[]): readonly RemovedMachine[] => entries.reduce(learn, []);

function learn(removed: readonly RemovedMachine[], { at, record }: Entry): readonly RemovedMachine[] {
  const without = (gone: readonly string[]) => removed.filter(({ macs }) => !macs.some((mac) => gone.includes(mac)));
  if (record.type === 'machine.removed') {
    const { machine: name, macs } = record;
    // Replace an earlier record of the same machine, unless it lists a MAC address that this one lacks.
    const others = removed.filter((one) => !one.macs.every((mac) => macs.includes(mac)));
    return [...replaced(others, name), { name, macs, at, isReplaced: false }];
  }
  if (record.type === 'machine.released') {
    if (record.macs === undefined) return removed.filter(({ name }) => name !== record.machine);
    return record.macs.length === 0 ? removed : replaced(without(record.macs), record.machine);
  }
  if (record.type !== 'step.started' && record.type !== 'step.confirmed') return removed;
  const [kind, name = ''] = record.step.split('/');
  if (kind !== 'install') return removed;
  return replaced(record.type === 'step.started' ? without(decodeMacs(record.memory)) : removed, name);
}

const replaced = (removed: readonly RemovedMachine[], by: string) =>
  removed.map((one) => (one.name === by ? { ...one, isReplaced: true } : one));

/** Builds a lookup of removed machines by MAC address. It reads each journal entry only once. */
export function removedFinder(journal: { readonly entries: readonly Entry[] }) {
  let known: readonly RemovedMachine[] = [];
  let seen = 0;
  let lastSeen: Entry | undefined;
  return (macs: readonly string[]): RemovedMachine | undefined => {
    const { entries } = journal;
    // Start over if the journal was compacted, or earlier entries were merged into it.
    if (entries[seen - 1] !== lastSeen) [known, seen] = [[], 0];
    for (const entry of entries.slice(seen)) known = learn(known, entry);
    [seen, lastSeen] = [entries.length, entries.at(-1)];
    return known.findLast((one) => one.macs.some((mac) => macs.includes(mac)));
  };
}

/** Explains why a removed machine is neither network-booted nor readmitted. */
export const describeRemoval = ({ name, macs, at, isReplaced }: RemovedMachine): string =>
  `it was removed from the cluster as ${name} while unreachable (${at}), and its disk still has the old membership: ` +
  `wipe its disk, then rackwright node release ${name} RACKFILE${isReplaced ? ` --mac ${macs[0] ?? ''}` : ''} --reason WHY`;

/**
 * Filters out the MAC addresses of a removed earlier holder of the name. If none remain, returns all: the removed
 * machine is this one, and its removal was interrupted.
 */
export function macsToHold(macs: readonly string[], removed: readonly RemovedMachine[]): readonly string[] {
  const own = macs.filter((mac) => !removed.some((one) => one.macs.includes(mac)));
  return own.length === 0 ? macs : own;
}
