import { join } from 'node:path';
import { readIdentities } from '../../../rack/memory/secrets/age-identities.ts';
import { identityMissing } from '../../../rack/memory/secrets/secrets-faults.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { backUpEtcd, type EtcdBackup } from './back-up-etcd.ts';
import type { BackupStepOptions } from './backup-step.ts';
import { createBackupKey } from './create-backup-key.ts';
import { findNewestBackup } from './list-backups.ts';
import type { CallMember } from './rank-snapshot-sources.ts';

/** The rack's default backup directory. */
export const backupDirectoryIn = (stateDirectory: string): string => join(stateDirectory, 'backups');

/** The part of an open rack that a backup needs. */
export interface BackupRack extends Pick<OpenRack, 'ports' | 'secrets'> {
  readonly options: Pick<OpenRack['options'], 'rackFile' | 'stateDirectory' | 'identityPath' | 'bucketLogin' | 'emit'>;
  readonly cluster: Pick<OpenRack['cluster'], 'talos'>;
}

/** Builds the dependencies of the pre-operation backup step. `avoid` lists machines known to be unreachable. */
export function backupDeps(
  rack: BackupRack,
  avoid: readonly string[] = [],
): Omit<BackupStepOptions, 'after' | 'take'> & { readonly take: (signal: AbortSignal) => Promise<EtcdBackup> } {
  const { options, ports, cluster } = rack;
  const { identityPath, stateDirectory, rackFile } = options;
  const folder = backupDirectoryIn(stateDirectory);
  const spec = { ...rackFile.spec, machines: rackFile.spec.machines.filter(({ name }) => !avoid.includes(name)) };
  return {
    clock: ports.clock,
    newest: async () => (await findNewestBackup({ rack: spec.name, folder }, ports))?.takenAt,
    async take(signal) {
      const created = await createBackupKey(rack.secrets, identityPath, ports.files);
      // With recipients, a backup does not depend on that key.
      if (created !== undefined && spec.secrets === undefined) options.emit({ type: 'plan.doubted', reason: created });
      const [first, ...others] = await readIdentities(identityPath, ports.files);
      if (first === undefined) throw identityMissing({ path: folder, identityPath });
      await ports.files.makeDirectory(folder, 0o700);
      const failedMembers = new Set<string>();
      const callMember: CallMember = (entry, use) =>
        cluster.talos(entry, use).catch((thrown: unknown) => {
          failedMembers.add(entry.name);
          throw thrown;
        });
      const backup = await backUpEtcd({ spec, callMember, identities: [first, ...others], folder, signal }, ports);
      const without =
        failedMembers.size === 0 ? '' : ` (could not get a snapshot from ${[...failedMembers].join(', ')})`;
      options.emit({ type: 'file.written', path: backup.path, what: `etcd backup${without}` });
      return backup;
    },
  };
}
