import type { TalosObservation } from '../../../core/machines/machine.ts';
import { readEtcdPartition, type TalosClient } from '../../../talos/index.ts';
import { ensureSameMachine } from './ensure-same-machine.ts';

/**
 * Wipes the partition that holds the etcd data on the machine that was `seen`, and reboots it. The machine config and
 * all other partitions are kept.
 */
export async function wipeEtcd(
  client: Pick<TalosClient, 'at' | 'cosiList' | 'reset'>,
  seen: Pick<TalosObservation, 'links'>,
  signal: AbortSignal,
): Promise<void> {
  const partitions = [await readEtcdPartition(client, { signal })];
  await ensureSameMachine(client, seen, signal);
  await client.reset({ graceful: false, reboot: true, wipe: 'ALL', partitions }, { signal });
}
