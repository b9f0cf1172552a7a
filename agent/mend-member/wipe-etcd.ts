import { readEtcdPartition, type TalosClient } from '../../talos/index.ts';

/** Wipes the partition with the data of etcd and reboots; the config and all other partitions stay. */
export async function wipeEtcd(client: Pick<TalosClient, 'cosiList' | 'reset'>, signal: AbortSignal): Promise<void> {
  const partitions = [await readEtcdPartition(client, { signal })];
  await client.reset({ graceful: false, reboot: true, wipe: 'ALL', partitions }, { signal });
}
