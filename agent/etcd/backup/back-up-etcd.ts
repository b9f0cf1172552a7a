import type { EtcdSnapshot } from '../../../cluster/index.ts';
import { type Fault, faultFrom } from '../../../core/fault.ts';
import type { Clock } from '../../../core/ports.ts';
import { type CallMember, rankSnapshotSources, type SnapshotSource } from './rank-snapshot-sources.ts';
import { type SnapshotDestination, saveSnapshot } from './save-snapshot.ts';
import type { BackupPorts } from './verify-backup.ts';

export interface BackupJob extends SnapshotDestination {
  readonly callMember: CallMember;
}

export interface EtcdBackup extends EtcdSnapshot {
  readonly path: string;
  readonly from: SnapshotSource;
}

/**
 * Takes an etcd snapshot and stores it as a backup. If a control plane fails, the next one is tried; if all fail, the
 * first fault is thrown.
 */
export async function backUpEtcd(job: BackupJob, ports: BackupPorts & { readonly clock: Clock }): Promise<EtcdBackup> {
  const controlPlanes = job.spec.machines.filter(({ role }) => role === 'controlplane');
  let first: Fault | undefined;
  for (const from of await rankSnapshotSources(controlPlanes, job.callMember, job.signal)) {
    try {
      const saved = await job.callMember(from.entry, (client) =>
        saveSnapshot({ machine: from.entry.name, pieces: client.etcdSnapshot({ signal: job.signal }) }, job, ports),
      );
      return { ...saved, from };
    } catch (thrown) {
      first ??= faultFrom(thrown);
      if (job.signal.aborted) break;
    }
  }
  throw first ?? new Error('the rack file has no control plane');
}
