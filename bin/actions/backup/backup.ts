import { claimFolder } from '../../../agent/etcd/backup/backup-owner.ts';
import { createBackupKey } from '../../../agent/etcd/backup/create-backup-key.ts';
import { backUpEtcd, backupDirectoryIn, type EtcdBackup, rackBucket, uploadAndPrune } from '../../../agent/index.ts';
import type { ExitCode } from '../../../core/fault.ts';
import { readClusterId } from '../../../rack/access/cluster-id.ts';
import { ensureOwnLogin } from '../../../rack/access/ensure-own-login.ts';
import { requireRole, rolesFor } from '../../../rack/access/require-role.ts';
import { accessFilesOf, clusterAccess, identityMissing, readIdentities } from '../../../rack/index.ts';
import { printable } from '../../../ui/index.ts';
import { backupFolderOf } from '../../session/paths/backup-folder.ts';
import { secretsAt } from '../../session/paths/secrets-at.ts';
import { memberNames } from '../../session/printing/member-names.ts';
import { plainStyleOf, printLines } from '../../session/printing/print-lines.ts';
import { reportFaults } from '../../session/printing/report-faults.ts';
import { loadCluster } from '../../session/rack/load-cluster.ts';
import { type LoadedRack } from '../../session/rack/load-rack.ts';
import type { World } from '../../session/world.ts';

export interface BackupFlags {
  readonly state?: string;
  readonly to?: string;
  readonly keep?: number;
  readonly keepDays?: number;
}

/** Takes an etcd backup. Prints its path to stdout and a summary of its contents to stderr. */
export const backUp = (rackPath: string, flags: BackupFlags, world: World): Promise<ExitCode> =>
  reportFaults(world, async () => {
    const place = await loadCluster(rackPath, flags, world);
    const { spec } = place.rackFile;
    const secrets = secretsAt(place, world);
    await requireRole(secrets, { rack: spec.name, purpose: 'An etcd backup', roles: rolesFor.backup });
    const { talos: callMember } = clusterAccess({
      spec,
      secrets,
      accessFiles: accessFilesOf(spec, place.directory),
      files: world.files,
    });
    const login = secrets.login();
    if (login !== undefined) await ensureOwnLogin(spec, { login, choice: place.talosconfig }, callMember);
    const created = await createBackupKey(secrets, place.identityPath, world.files);
    if (created !== undefined) printNotice(world, created);
    const identities = await identitiesOf(place, world);
    const folder = backupFolderOf(place, flags.to, world);
    await world.files.makeDirectory(folder, 0o700);
    const interrupt = new AbortController();
    const removeHandler = world.onInterrupt(() => interrupt.abort());
    try {
      const clusterId = await readClusterId(spec, secrets, callMember);
      if (flags.to !== undefined && clusterId !== undefined)
        await claimFolder(folder, { rack: spec.name, clusterId }, world.files);
      const backup = await backUpEtcd({ spec, callMember, identities, folder, signal: interrupt.signal }, world);
      printLines(world, [backup.path]);
      printNotice(world, describe(backup));
      const fromFile = spec.backups?.keep ?? {};
      await uploadAndPrune(
        {
          ...{ rack: spec.name, backup, folder, signal: interrupt.signal },
          keep: retentionFromFlags(flags) ?? (flags.to === undefined ? fromFile : {}),
          openBucket: () => rackBucket({ ...place, spec, clusterId }, world),
          ...{ bucketRetention: fromFile, stateDirectory: place.stateDirectory },
          report: (what, path) => printNotice(world, what === 'copied' ? `uploaded to ${path}` : `removed ${path}`),
        },
        world,
      );
      return 0;
    } catch (thrown) {
      if (!interrupt.signal.aborted) throw thrown;
      printNotice(world, 'Interrupted. Only the files listed above were written.');
      return 130;
    } finally {
      removeHandler();
    }
  });

/** Retention set by flags. It applies to this backup only, or to a folder that the rack file does not cover. */
const retentionFromFlags = ({ keep: count, keepDays: days }: BackupFlags) =>
  count === undefined && days === undefined ? undefined : { count, days };

async function identitiesOf({ stateDirectory, identityPath }: LoadedRack, world: World) {
  const [first, ...others] = await readIdentities(identityPath, world.files);
  if (first === undefined) throw identityMissing({ path: backupDirectoryIn(stateDirectory), identityPath });
  return [first, ...others] as const;
}

function describe({ revision, keys, from, ...backup }: EtcdBackup): string {
  const content = `revision ${revision}, keys ${keys}, members ${memberNames(backup.members)}; taken from ${from.entry.name}`;
  return from.isHealthy
    ? content
    : `${content}, whose etcd member is unhealthy: the latest writes may be missing. No older backups were deleted`;
}

function printNotice(world: World, line: string): void {
  if (world.talk.quiet !== true) world.err.write(`${printable(line, plainStyleOf(world))}\n`);
}
