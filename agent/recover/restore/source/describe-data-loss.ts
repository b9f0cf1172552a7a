import { plural } from '../../../../core/values/plural.ts';
import { parseTimestamp } from '../../../../core/values/timestamp.ts';
import type { VerifiedBackup } from './choose-backup.ts';

/**
 * Describes the period of changes that a restore loses. A snapshot taken just now may come from a member that was off
 * for a week.
 */
export function describeDataLoss(backup: VerifiedBackup | undefined, now: number): string {
  if (backup === undefined)
    return 'There is no backup yet. A real run starts by taking a snapshot from each member that is still reachable.';
  const { takenAt, path, content } = backup;
  const until = content.knowsUntil ?? takenAt;
  const count = Math.max(0, Math.round((now - (parseTimestamp(until) ?? now)) / 60_000));
  const span = count < 120 ? plural(count, 'minute') : `${Math.round(count / 60)} hours`;
  const more = content.knowsUntil === undefined ? ', and any that the source member had missed before then' : '';
  return (
    `The most complete backup was taken at ${takenAt}, revision ${content.revision} (${path}). ` +
    `All changes after ${until} (${span} ago)${more} will be lost: Kubernetes objects and LINSTOR's volume placement.`
  );
}
