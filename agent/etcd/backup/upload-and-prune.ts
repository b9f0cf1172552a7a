import type { Files, LargeFiles } from '../../../core/ports.ts';
import type { RetentionPolicy } from '../../../core/rack-spec/keys/backups.ts';
import type { EtcdBackup } from './back-up-etcd.ts';
import type { Bucket } from './bucket/bucket.ts';
import { copyToBucket, pruneBucketBackups } from './bucket/copy-to-bucket.ts';
import { recordingFailure } from './drill/last-failure.ts';
import { pruneBackups } from './list-backups.ts';

export interface UploadAndPruneOptions {
  readonly rack: string;
  /** The backup that was just taken and verified. */
  readonly backup: Pick<EtcdBackup, 'path' | 'from'>;
  readonly folder: string;
  readonly keep: RetentionPolicy;
  /** Opens the bucket that receives a copy, if one is configured. A failure is recorded in `stateDirectory`. */
  readonly openBucket: () => Promise<Bucket | undefined>;
  readonly bucketRetention: RetentionPolicy;
  readonly stateDirectory: string;
  readonly signal: AbortSignal;
  readonly report: (what: 'copied' | 'removed', path: string) => void;
}

/**
 * Finishes a new backup: uploads it to the bucket and applies retention in both places. Retention is skipped for a
 * snapshot from an unhealthy member: an isolated member returns the same data every time, which must not displace
 * backups of the healthy cluster.
 */
export async function uploadAndPrune(
  { rack, backup, folder, keep, openBucket, bucketRetention, stateDirectory, signal, report }: UploadAndPruneOptions,
  ports: { readonly files: Pick<Files, 'open' | 'readText' | 'writeAtomically'>; readonly largeFiles: LargeFiles },
): Promise<void> {
  const { path, from } = backup;
  const reportRemoved = (removed: readonly string[]) => removed.forEach((one) => report('removed', one));
  if (from.isHealthy) reportRemoved(await pruneBackups({ rack, folder }, keep, path, ports));
  await recordingFailure('copy', { stateDirectory, signal }, ports.files, async () => {
    const bucket = await openBucket();
    if (bucket === undefined) return;
    report('copied', await copyToBucket(path, bucket, signal, ports));
    if (from.isHealthy) reportRemoved(await pruneBucketBackups({ rack, bucket }, bucketRetention, path, signal));
  });
}
