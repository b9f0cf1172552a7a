import { snapshotOfDatabase } from '../../../../cluster/index.ts';
import { readEtcdMembership } from '../../../../rack/access/etcd-state.ts';
import type { TalosClient } from '../../../../talos/index.ts';
import { type SnapshotDestination, saveSnapshot } from '../../../etcd/backup/save-snapshot.ts';

type Survivor = Pick<TalosClient, 'etcdStatus' | 'etcdSnapshot' | 'listFiles' | 'readFile'>;

/**
 * Saves a control plane's remaining etcd data as a backup and returns the path, or `undefined` if it has none. An etcd
 * that started without quorum, as after a power cut, serves no requests; its database file is then copied, which is
 * safe because nothing writes to it. Fault `cluster/etcd-snapshot-damaged`.
 */
export async function saveSurvivorData(
  { machine, client }: { readonly machine: string; readonly client: Survivor },
  place: SnapshotDestination,
  ports: Parameters<typeof saveSnapshot>[2],
): Promise<string | undefined> {
  const { signal, folder } = place;
  const save = async (pieces: AsyncIterable<Uint8Array>) =>
    (await saveSnapshot({ machine, pieces }, place, ports)).path;
  const { kind } = await readEtcdMembership(client, signal);
  if (kind === 'none') return undefined;
  if (kind === 'member') return save(client.etcdSnapshot({ signal }));
  const file = await ports.largeFiles.scratch(folder, client.readFile('/var/lib/etcd/member/snap/db', { signal }));
  try {
    return await save(snapshotOfDatabase(file, `The etcd database file on ${machine}`));
  } finally {
    await file.close();
  }
}
