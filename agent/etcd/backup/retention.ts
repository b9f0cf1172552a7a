import type { RetentionPolicy } from '../../../core/rack-spec/keys/backups.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';

const day = 24 * 60 * 60 * 1000;

/**
 * Returns the backups that no retention rule keeps. `taken` is the time of a backup that was just verified. Only older
 * backups are ever returned, so that a wrong clock cannot cause the only good one to be deleted.
 */
export function backupsPastRetention<Backup extends { readonly takenAt: string }>(
  backups: readonly Backup[],
  { count, days }: RetentionPolicy,
  taken: string,
): readonly Backup[] {
  if (count === undefined && days === undefined) return [];
  const ageOf = (at: string) => ((parseTimestamp(taken) ?? 0) - (parseTimestamp(at) ?? 0)) / day;
  return backups
    .filter(({ takenAt }) => takenAt < taken)
    .toSorted((one, other) => (one.takenAt < other.takenAt ? 1 : -1))
    .filter(({ takenAt }, at) => at + 1 >= (count ?? 0) && (days === undefined || ageOf(takenAt) > days));
}
