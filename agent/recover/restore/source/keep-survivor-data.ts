import { snapshotOfDatabase } from '../../../../cluster/index.ts';
import { askOwnEtcd } from '../../../../rack/access/ask-etcd.ts';
import type { TalosClient } from '../../../../talos/index.ts';
import { keepSnapshot, type SnapshotPlace } from '../../../etcd/backup/keep-snapshot.ts';

type Survivor = Pick<TalosClient, 'etcdStatus' | 'etcdSnapshot' | 'listFiles' | 'readFile'>;

/**
 * What one control plane still has of etcd, as a backup; its path, `undefined` when it has nothing. An etcd that was started without a
 * majority, as after a power cut, answers nobody: then its file is copied, to which nothing is written. Fault `cluster/etcd-snapshot-damaged`.
 */
export async function keepSurvivorData(
  { machine, client }: { readonly machine: string; readonly client: Survivor },
  place: SnapshotPlace,
  ports: Parameters<typeof keepSnapshot>[2],
): Promise<string | undefined> {
  const { signal, folder } = place;
  const keep = async (pieces: AsyncIterable<Uint8Array>) =>
    (await keepSnapshot({ machine, pieces }, place, ports)).path;
  const { kind } = await askOwnEtcd(client, signal);
  if (kind === 'none') return undefined;
  if (kind === 'member') return keep(client.etcdSnapshot({ signal }));
  const file = await ports.largeFiles.scratch(folder, client.readFile('/var/lib/etcd/member/snap/db', { signal }));
  try {
    return await keep(snapshotOfDatabase(file, `The file of etcd on ${machine}`));
  } finally {
    await file.close();
  }
}
