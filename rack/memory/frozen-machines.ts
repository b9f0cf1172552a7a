import type { JournalEntry, JournalRecord } from '../../core/journal/journal.ts';
import { installStepId } from './machine-history.ts';

/** The frozen machines by name, with the reason. A machine that was then removed is held as removed instead. */
export function frozenMachines(entries: readonly Pick<JournalEntry, 'record'>[]): ReadonlyMap<string, string> {
  const frozen = new Map<string, string>();
  for (const { record } of entries) {
    if (record.type === 'machine.frozen') frozen.set(record.machine, record.reason);
    else if ('machine' in record && endsFreeze(record)) frozen.delete(record.machine);
  }
  return frozen;
}

/** Releasing a removed machine does not unfreeze the machine that now has its name. */
const endsFreeze = (record: JournalRecord) =>
  record.type === 'machine.removed' || (record.type === 'machine.released' && (record.macs ?? []).length === 0);

/** How many network boots a machine requested since `at`, the time of its last install or release. */
export interface NetworkBoots {
  /** ISO 8601. */
  readonly at: string;
  readonly count: number;
}

export function networkBootsOf(machine: string, entries: readonly JournalEntry[]): NetworkBoots | undefined {
  const step = installStepId(machine);
  let count = 0;
  for (const { at, record } of entries.toReversed()) {
    if (record.type === 'machine.netbooted' && record.machine === machine) count += 1;
    const isInstalled = record.type === 'step.confirmed' && record.step === step;
    const isReleased = record.type === 'machine.released' && endsFreeze(record) && record.machine === machine;
    if (isInstalled || isReleased) return { at, count };
  }
  return undefined;
}
