import { parseTimestamp } from '../../../../core/values/timestamp.ts';
import type { WholeBackup } from './choose-backup.ts';

/** Which span of time a restore gives up, in words. A snapshot of this minute may be that of a member that was off for a week. */
export function whatIsLost(backup: WholeBackup | undefined, now: number): string {
  if (backup === undefined)
    return 'There is no backup yet. A run that is no dry run begins with a snapshot of whoever still answers.';
  const { takenAt, path, content } = backup;
  const until = content.knowsUntil ?? takenAt;
  const count = Math.max(0, Math.round((now - (parseTimestamp(until) ?? now)) / 60_000));
  const span = count < 120 ? `${count} minutes` : `${Math.round(count / 60)} hours`;
  const more = content.knowsUntil === undefined ? ', and what the member that gave it had missed before' : '';
  return (
    `The backup that knows most is of ${takenAt}, revision ${content.revision} (${path}). ` +
    `Lost is all that the cluster was told after ${until}, ${span} ago${more}: objects, and where LINSTOR has put its volumes.`
  );
}
