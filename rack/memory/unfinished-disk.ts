import type { JournalEntry } from '../../core/journal/journal.ts';
import type { DiskId } from '../machines/matching/resolve-disk.ts';
import { installStepId, resetStepId } from './machine-history.ts';

/**
 * The disk of a started but unconfirmed install. Its contents are from that install, because the operator approved
 * losing the earlier ones. After a reset or wipe, any new contents count as foreign data again.
 */
export function unfinishedDisk(entries: readonly Pick<JournalEntry, 'record'>[], machine: string): DiskId | undefined {
  const install = installStepId(machine);
  const last = entries
    .map(({ record }) => record)
    .findLast(
      (record) =>
        (record.type === 'step.started' && record.step === install) ||
        (record.type === 'step.confirmed' && [install, resetStepId(machine), `wipe/${machine}`].includes(record.step)),
    );
  return last?.type === 'step.started' ? (last.memory?.['disk'] as DiskId | undefined) : undefined;
}
