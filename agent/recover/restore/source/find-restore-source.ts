import { defineFault, faultFrom } from '../../../../core/fault.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { corruptMembers } from '../../../../rack/access/corrupt-members.ts';
import { readIdentities } from '../../../../rack/memory/secrets/age-identities.ts';
import { identityMissing } from '../../../../rack/memory/secrets/secrets-faults.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import type { TalosClient } from '../../../../talos/index.ts';
import { backupDirectoryIn } from '../../../etcd/backup/backup-deps.ts';
import { chooseBackup, survivorDirectoryIn, type VerifiedBackup } from './choose-backup.ts';
import { saveSurvivorData } from './save-survivor-data.ts';

const noBackup = defineFault<{ folder: string }>('agent/no-whole-backup', {
  kind: 'operator',
  exitCode: 3,
  title: ({ folder }) => `No etcd member can provide a snapshot, and ${folder} has no intact backup`,
  state: () => "Nothing was changed. The etcd data on the control planes' disks is untouched.",
  remedy: ({ folder }) =>
    `Bring an old control plane back, which loses no data. Or copy a backup into ${folder} (rackwright backup fetch).`,
});

/**
 * Saves the survivors' etcd data, then chooses the backup to restore from. Saving needs no approval and is
 * never skipped before a restore. A dry run saves nothing and may find no backup. Fault `agent/no-whole-backup`.
 */
export async function findRestoreSource(
  { options, ports, cluster }: OpenRack,
  survivors: readonly MachineSpec[],
): Promise<{ readonly backup: VerifiedBackup | undefined; readonly identities: readonly string[] }> {
  const {
    rackFile: { spec },
    readOnly,
    emit,
    stop,
    stateDirectory,
    identityPath,
  } = options;
  const folder = backupDirectoryIn(stateDirectory);
  const [primaryIdentity, ...others] = await readIdentities(identityPath, ports.files);
  if (primaryIdentity === undefined) throw identityMissing({ path: folder, identityPath });
  const identities = [primaryIdentity, ...others] as const;
  for (const entry of readOnly ? [] : survivors) {
    const path = await cluster
      .talos(entry, async (client) => {
        // A corrupt member may have the highest revision, so save its data where it cannot be chosen as a backup.
        const into = (await isCorrupt(client, stop)) ? `${folder}/corrupt` : survivorDirectoryIn(folder);
        await ports.files.makeDirectory(into, 0o700);
        return saveSurvivorData(
          { machine: entry.name, client },
          { spec, identities, folder: into, signal: stop },
          ports,
        );
      })
      .catch((thrown: unknown) => {
        const { code, message } = faultFrom(thrown);
        if (code !== 'cluster/etcd-snapshot-damaged' && !message.includes('member/snap/db: no such file')) throw thrown;
        emit({ type: 'plan.doubted', reason: `Cannot save the etcd data of ${entry.name}: ${message}.` });
        return undefined;
      });
    if (path !== undefined) emit({ type: 'file.written', path, what: `etcd data of ${entry.name}` });
  }
  const members = spec.machines.filter(({ role }) => role === 'controlplane').length;
  const onCorrupt = (path: string, { message }: Error) =>
    emit({ type: 'plan.doubted', reason: `Skipping backup ${path}: ${message}.` });
  const backup = await chooseBackup({ rack: spec.name, folder, members, onCorrupt }, identities, ports);
  if (backup === undefined && !readOnly) throw noBackup({ folder });
  return { backup, identities };
}

const isCorrupt = (client: Pick<TalosClient, 'etcdStatus'>, signal: AbortSignal) =>
  client.etcdStatus({ signal }).then(
    ({ errors, memberId }) => corruptMembers(errors).includes(memberId),
    () => false,
  );
