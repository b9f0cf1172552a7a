import { done, type Step, todo } from '../../../core/plan/step.ts';
import type { Clock } from '../../../core/ports.ts';
import { minutes } from '../../../core/values/millis.ts';
import { parseTimestamp } from '../../../core/values/timestamp.ts';

export interface BackupStepOptions {
  readonly after: readonly string[];
  /** When the newest backup was taken, ISO 8601. */
  readonly newest: () => Promise<string | undefined>;
  readonly take: (signal: AbortSignal) => Promise<unknown>;
  readonly clock: Pick<Clock, 'now'>;
}

/** Maximum age of a backup before an irreversible operation. Long enough to reuse the backup of an interrupted run. */
const maxBackupAge = minutes(15);

/** Step that ensures a recent, verified etcd backup exists before the steps that follow. */
export function backupStep({ after, newest, take, clock }: BackupStepOptions): Step {
  // Age is measured from the first check, because a large backup can take longer than `maxBackupAge`.
  let startedAt: number | undefined;
  return {
    id: 'backup-etcd',
    title: 'Back up etcd',
    after,
    // Limits the wait for unreachable members. The timeout is not checked while a snapshot is streaming.
    timeout: minutes(10),
    async check() {
      startedAt ??= clock.now().getTime();
      const at = parseTimestamp((await newest()) ?? '') ?? 0;
      return at >= startedAt - maxBackupAge ? done : todo('no backup from the last 15 minutes');
    },
    async apply(_found, signal) {
      await take(signal);
    },
  };
}
