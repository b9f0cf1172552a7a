import type { JournalEntry } from '../../core/journal/journal.ts';
import { frozenMachines } from './frozen-machines.ts';
import { removedMachines } from './removed-machines.ts';

/**
 * Decides which machine a release applies to. Returns the MAC addresses of a removed machine, an empty list for a
 * frozen one, or `undefined` if none is held. A name refers to its current holder, so a removed machine whose name was
 * reused can be released only by MAC address.
 */
export function decideRelease(
  entries: readonly Pick<JournalEntry, 'at' | 'record'>[],
  machine: string,
  mac?: string,
): readonly string[] | undefined {
  const removed = removedMachines(entries).filter(({ name }) => name === machine);
  if (mac !== undefined) return removed.find(({ macs }) => macs.includes(mac))?.macs;
  if (frozenMachines(entries).has(machine)) return [];
  return removed.find(({ isReplaced }) => !isReplaced)?.macs;
}
