import { resourceKinds } from '../client/resources/resource-kinds.ts';
import { listPresent } from '../client/resources/typed-resources.ts';
import type { TalosClient } from '../client/talos-client.ts';
import type { CallOptions } from '../wire/call-deadline.ts';

/**
 * Returns the partition to wipe to remove etcd's data: EPHEMERAL, or the dedicated ETCD partition that clusters created
 * with Talos 1.14 or later may have (see internal/integration/api/etcd-recover.go in Talos).
 */
export async function readEtcdPartition(
  client: Pick<TalosClient, 'cosiList'>,
  options: CallOptions = {},
): Promise<'EPHEMERAL' | 'ETCD'> {
  const volumes = (await listPresent(client, resourceKinds.volumeStatuses, options)) ?? [];
  return volumes.some(({ id, spec: { type } }) => id === 'ETCD' && type === 'partition') ? 'ETCD' : 'EPHEMERAL';
}
