import { defineFault, faultFrom } from '../../../../core/fault.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { corruptMembers } from '../../../../rack/access/corrupt-members.ts';
import { readIdentities } from '../../../../rack/memory/sealed/age-identities.ts';
import { identityMissing } from '../../../../rack/memory/sealed/secrets-faults.ts';
import type { OpenRack } from '../../../../rack/run/open-rack.ts';
import type { TalosClient } from '../../../../talos/index.ts';
import { backupsIn } from '../../../etcd/backup/backup-site.ts';
import { chooseBackup, type WholeBackup } from './choose-backup.ts';
import { keepSurvivorData } from './keep-survivor-data.ts';

const noBackup = defineFault<{ folder: string }>('agent/no-whole-backup', {
  kind: 'operator',
  exitCode: 3,
  title: ({ folder }) => `No member of etcd gives a snapshot, and there is no whole backup in ${folder}`,
  state: () => 'Nothing was changed. The data of etcd are on the disks of the control planes as they were.',
  remedy: ({ folder }) =>
    `Bring an old control plane back: that loses nothing. Or copy a backup from elsewhere into ${folder} (rackwright backup fetch).`,
});

/**
 * The backup that etcd is to begin with, after the data of these survivors were kept: nobody has to be asked for that, and there is no
 * restore without. A dry run keeps nothing, and may find none. Fault `agent/no-whole-backup`.
 */
export async function findSource(
  { options, ports, cluster }: OpenRack,
  survivors: readonly MachineSpec[],
): Promise<{ readonly backup: WholeBackup | undefined; readonly identities: readonly string[] }> {
  const {
    rackFile: { spec },
    readOnly,
    emit,
    stop,
    stateDirectory,
    identityPath,
  } = options;
  const folder = backupsIn(stateDirectory);
  const [sealer, ...others] = await readIdentities(identityPath, ports.files);
  if (sealer === undefined) throw identityMissing({ path: folder, identityPath });
  const identities = [sealer, ...others] as const;
  for (const entry of readOnly ? [] : survivors) {
    const path = await cluster
      .talos(entry, async (client) => {
        // Its revision may be the highest: it is kept where no backup is looked for.
        const into = (await isCorrupt(client, stop)) ? `${folder}/corrupt` : folder;
        await ports.files.makeDirectory(into, 0o700);
        return keepSurvivorData(
          { machine: entry.name, client },
          { spec, identities, folder: into, signal: stop },
          ports,
        );
      })
      .catch((thrown: unknown) => {
        const { code, message } = faultFrom(thrown);
        if (code !== 'cluster/etcd-snapshot-damaged' && !message.includes('member/snap/db: no such file')) throw thrown;
        emit({ type: 'plan.doubted', reason: `What ${entry.name} has of etcd cannot be kept: ${message}.` });
        return undefined;
      });
    if (path !== undefined) emit({ type: 'file.written', path, what: `is what ${entry.name} has of etcd` });
  }
  const members = spec.machines.filter(({ role }) => role === 'controlplane').length;
  const backup = await chooseBackup({ rack: spec.name, folder, members }, identities, ports);
  if (backup === undefined && !readOnly) throw noBackup({ folder });
  return { backup, identities };
}

const isCorrupt = (client: Pick<TalosClient, 'etcdStatus'>, signal: AbortSignal) =>
  client.etcdStatus({ signal }).then(
    ({ errors, memberId }) => corruptMembers(errors).includes(memberId),
    () => false,
  );
