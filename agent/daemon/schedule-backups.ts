import type { Emit } from '../../core/event.ts';
import { faultFrom } from '../../core/fault.ts';
import { Journal } from '../../core/journal/journal.ts';
import { type Millis, millis, minutes } from '../../core/values/millis.ts';
import { parseTimestamp } from '../../core/values/timestamp.ts';
import { readClusterId } from '../../rack/access/cluster-id.ts';
import { etcdRestore } from '../../rack/memory/etcd-restore.ts';
import { readIdentities } from '../../rack/memory/secrets/age-identities.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { type BackupRack, backupDeps, backupDirectoryIn } from '../etcd/backup/backup-deps.ts';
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
  open: () => Promise<BackupRack>,
  { emit, signal }: { readonly emit: Emit; readonly signal: AbortSignal },
  ports: Pick<DrillPorts, 'inScratchFolder'> & Pick<OpenRack['ports'], 'clock'>,
): Promise<void> {
  const { clock } = ports;
  const since = (at: string | undefined) => clock.now().getTime() - (parseTimestamp(at ?? '') ?? 0);
  const isStopped = () => signal.aborted;
  /** Path of the last backup for which a restore test was considered, whatever its result. */
  let lastDrilledPath: string | undefined;
  let hasSchedule = true;
  /** Does what is due, and returns the time until the next round. */
  const round = async (rack: BackupRack): Promise<number> => {
    const { rackFile, stateDirectory } = rack.options;
    const { name, backups } = rackFile.spec;
    if (backups === undefined && hasSchedule)
      emit({
        type: 'plan.doubted',
        reason: 'The rack file has no backups section, so no scheduled backups are taken.',
      });
    hasSchedule = backups !== undefined;
    if (backups === undefined) return maxSleep;
    const newest = await findNewestBackup({ rack: name, folder: backupDirectoryIn(stateDirectory) }, rack.ports);
    if (newest !== undefined) emit({ type: 'backup.found', ...newest });
    const due = backups.everyHours * hour - since(newest?.takenAt);
    if (due <= 0) {
      // Retention must not delete the backup that is being restored.
      if (await isRestoring(rack)) return retryDelay;
      await backUpOnce(rack, signal);
    } else if (newest !== undefined && newest.path !== lastDrilledPath) {
      lastDrilledPath = newest.path;
      await drillIfDue(rack, ports, signal);
    }
    return due;
  };
  while (!isStopped()) {
    try {
      const next = await round(await open());
      if (next > 0) await clock.sleep(millis(Math.min(next, maxSleep)), signal);
    } catch (thrown) {
      if (isStopped()) return;
      emit({ type: 'plan.doubted', reason: faultFrom(thrown).message });
      await clock.sleep(retryDelay, signal);
    }
  }
}

/** A journal that cannot be read does not stop the backups. */
const isRestoring = ({ options, ports }: BackupRack): Promise<boolean> =>
  Journal.open(`${options.stateDirectory}/journal.jsonl`, { ...ports, readOnly: true }).then(
    (journal) => etcdRestore(journal).stage() === 'bootstrap-requested',
    () => false,
  );

async function drillIfDue(
  { options, ports: rackPorts }: BackupRack,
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

async function backUpOnce(rack: BackupRack, signal: AbortSignal): Promise<void> {
  const { options, ports } = rack;
  const { emit, stateDirectory, rackFile } = options;
  const { spec } = rackFile;
  const backup = await backupDeps(rack).take(signal);
  const clusterId = await readClusterId(spec, rack.secrets, rack.cluster.talos);
  const retention = spec.backups?.keep ?? {};
  await uploadAndPrune(
    {
      ...{ rack: spec.name, backup, folder: backupDirectoryIn(stateDirectory), keep: retention, signal },
      ...{
        openBucket: () => rackBucket({ ...options, spec, clusterId }, ports),
        bucketRetention: retention,
        stateDirectory,
      },
      report: (what, path) => emit({ type: 'file.written', path, what: fileDescriptions[what] }),
    },
    ports,
  );
}

const fileDescriptions = { copied: 'backup copy', removed: 'removed old backup' } as const;
