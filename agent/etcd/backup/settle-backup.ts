import type { Files, LargeFiles } from '../../../core/ports.ts';
import type { KeepRule } from '../../../core/rack-spec/keys/backups.ts';
import type { EtcdBackup } from './back-up-etcd.ts';
import { copyToBucket, pruneCopies } from './bucket/copy-to-bucket.ts';
import type { Bucket } from './bucket/open-bucket.ts';
import { rememberingFailure } from './drill/last-failure.ts';
import { pruneBackups } from './list-backups.ts';

export interface SettleBackup {
  readonly rack: string;
  /** It was read whole a moment ago. */
  readonly backup: Pick<EtcdBackup, 'path' | 'from'>;
  readonly folder: string;
  readonly keep: KeepRule;
  /** Gets a copy, where there is one; a failure is kept in `stateDirectory`. */
  readonly openBucket: () => Promise<Bucket | undefined>;
  readonly keepCopies: KeepRule;
  readonly stateDirectory: string;
  readonly signal: AbortSignal;
  readonly tell: (what: 'copied' | 'removed', path: string) => void;
}

/**
 * What comes after a new backup: its copy in the bucket, and in both places the end of those that no rule keeps. A member that was left
 * alone gives the same snapshot again and again: that pushes out none of a whole cluster.
 */
export async function settleBackup(
  { rack, backup, folder, keep, openBucket, keepCopies, stateDirectory, signal, tell }: SettleBackup,
  ports: { readonly files: Pick<Files, 'open' | 'readText' | 'writeAtomically'>; readonly largeFiles: LargeFiles },
): Promise<void> {
  const { path, from } = backup;
  const told = (removed: readonly string[]) => removed.forEach((one) => tell('removed', one));
  if (from.isHealthy) told(await pruneBackups({ rack, folder }, keep, path, ports));
  await rememberingFailure('copy', { stateDirectory, signal }, ports.files, async () => {
    const bucket = await openBucket();
    if (bucket === undefined) return;
    tell('copied', await copyToBucket(path, bucket, signal, ports));
    if (from.isHealthy) told(await pruneCopies({ rack, bucket }, keepCopies, path, signal));
  });
}
