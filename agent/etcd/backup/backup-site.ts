import { join } from 'node:path';
import { readIdentities } from '../../../rack/memory/sealed/age-identities.ts';
import { identityMissing } from '../../../rack/memory/sealed/secrets-faults.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { backUpEtcd, type EtcdBackup } from './back-up-etcd.ts';
import type { BackUpFirst } from './back-up-first.ts';
import type { AskMember } from './choose-members.ts';
import { findNewestBackup } from './list-backups.ts';

/** The rack's default backup directory. */
export const backupsIn = (stateDirectory: string): string => join(stateDirectory, 'backups');

/** Builds the dependencies of the pre-operation backup step. `avoid` lists machines known to be unreachable. */
export function backupSite(
  rack: OpenRack,
  avoid: readonly string[] = [],
): Omit<BackUpFirst, 'after' | 'take'> & { readonly take: (signal: AbortSignal) => Promise<EtcdBackup> } {
  const { options, ports, cluster } = rack;
  const { identityPath, stateDirectory, rackFile } = options;
  const folder = backupsIn(stateDirectory);
  const spec = { ...rackFile.spec, machines: rackFile.spec.machines.filter(({ name }) => !avoid.includes(name)) };
  return {
    clock: ports.clock,
    newest: async () => (await findNewestBackup({ rack: spec.name, folder }, ports))?.takenAt,
    async take(signal) {
      const [first, ...others] = await readIdentities(identityPath, ports.files);
      if (first === undefined) throw identityMissing({ path: folder, identityPath });
      await ports.files.makeDirectory(folder, 0o700);
      const silent = new Set<string>();
      const ask: AskMember = (entry, use) =>
        cluster.talos(entry, use).catch((thrown: unknown) => {
          silent.add(entry.name);
          throw thrown;
        });
      const backup = await backUpEtcd({ spec, ask, identities: [first, ...others], folder, signal }, ports);
      const without = silent.size === 0 ? '' : ` (could not get a snapshot from ${[...silent].join(', ')})`;
      options.emit({ type: 'file.written', path: backup.path, what: `etcd backup${without}` });
      return backup;
    },
  };
}
