import { faultFrom } from '../../core/fault.ts';
import { type Millis, millis, minutes } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { readIdentities } from '../../rack/memory/secrets/age-identities.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { backupDeps, backupDirectoryIn } from '../etcd/backup/backup-deps.ts';
import { rackBucket } from '../etcd/backup/bucket/rack-bucket.ts';
import { type DrillPorts, drillRestore } from '../etcd/backup/drill/drill-restore.ts';
import { readLastDrill } from '../etcd/backup/drill/last-drill.ts';
import { findNewestBackup } from '../etcd/backup/list-backups.ts';
import { uploadAndPrune } from '../etcd/backup/upload-and-prune.ts';

const hour = minutes(60);
/** Delay after a failed backup or restore test. */
const retryDelay: Millis = minutes(15);
/** Caps each sleep, because the system clock may be changed in the meantime. */
const maxSleep: Millis = minutes(15);
const drillInterval = 7 * 24 * hour;

/**
 * Takes etcd backups on the rack file's schedule until the signal aborts, and runs a restore test on the newest one
 * once a week. External failures are reported as events, never thrown.
 */
export async function scheduleBackups(
  rack: OpenRack,
  ports: Pick<DrillPorts, 'inScratchFolder'>,
  signal: AbortSignal,
): Promise<void> {
  const { options, ports: rackPorts } = rack;
  const { clock } = rackPorts;
  const { spec } = options.rackFile;
  const { emit, stateDirectory } = options;
  if (spec.backups === undefined) {
    emit({ type: 'plan.doubted', reason: 'The rack file has no backups section, so no scheduled backups are taken.' });
    return;
  }
  const every = spec.backups.everyHours * hour;
  const since = (at: string | undefined) => clock.now().getTime() - (parseTimestamp(at ?? '') ?? 0);
  const of = { rack: spec.name, folder: backupDirectoryIn(stateDirectory) };
  const isStopped = () => signal.aborted;
  /** Path of the last backup for which a restore test was considered, whatever its result. */
  let lastDrilledPath: string | undefined;
  while (!isStopped()) {
    const newest = await findNewestBackup(of, rackPorts);
    if (newest !== undefined) emit({ type: 'backup.found', ...newest });
    const due = every - since(newest?.takenAt);
    try {
      if (due <= 0) {
        await backUpOnce(rack, signal);
        continue;
      }
      if (newest !== undefined && newest.path !== lastDrilledPath) {
        lastDrilledPath = newest.path;
        await drillIfDue(rack, ports, signal);
      }
      await clock.sleep(millis(Math.min(due, maxSleep)), signal);
    } catch (thrown) {
      if (isStopped()) return;
      emit({ type: 'plan.doubted', reason: faultFrom(thrown).message });
      await clock.sleep(retryDelay, signal);
    }
  }
}

async function drillIfDue(
  { options, ports: rackPorts }: OpenRack,
  ports: Pick<DrillPorts, 'inScratchFolder'>,
  signal: AbortSignal,
): Promise<void> {
  const { stateDirectory, identityPath, rackFile } = options;
  const last = await readLastDrill(stateDirectory, rackPorts.files);
  const age = rackPorts.clock.now().getTime() - (parseTimestamp(last?.at ?? '') ?? 0);
  if (age < drillInterval) return;
  const identities = await readIdentities(identityPath, rackPorts.files);
  const of = { rack: rackFile.spec.name, folder: backupDirectoryIn(stateDirectory) };
  await drillRestore({ ...of, stateDirectory, identities, signal }, { ...rackPorts, ...ports });
}

async function backUpOnce(rack: OpenRack, signal: AbortSignal): Promise<void> {
  const { options, ports } = rack;
  const { emit, stateDirectory, rackFile } = options;
  const { spec } = rackFile;
  const backup = await backupDeps(rack).take(signal);
  const retention = spec.backups?.keep ?? {};
  await uploadAndPrune(
    {
      ...{ rack: spec.name, backup, folder: backupDirectoryIn(stateDirectory), keep: retention, signal },
      ...{ openBucket: () => rackBucket({ ...options, spec }, ports), bucketRetention: retention, stateDirectory },
      report: (what, path) => emit({ type: 'file.written', path, what: fileDescriptions[what] }),
    },
    ports,
  );
}

const fileDescriptions = { copied: 'backup copy', removed: 'removed old backup' } as const;
