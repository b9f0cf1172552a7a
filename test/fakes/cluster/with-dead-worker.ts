import { emptyDisk } from '../storage-rack.ts';
import { InMemoryRack } from './in-memory-rack.ts';

/**
 * A rack whose workers have one pool each. The first `copies` of them hold a replica of the volume `orders`. node-1 is
 * powered off.
 */
export async function withDeadWorker({ copies = 3, workers = 4 } = {}): Promise<InMemoryRack> {
  const rack = await InMemoryRack.start({ controlPlanes: 1, workers, hasLinstor: true });
  const { pools, volumes } = rack.kubernetes.linstor;
  const names = rack.spec.machines.slice(1).map(({ name }) => name);
  const order = {
    provider_kind: 'LVM_THIN',
    device_paths: ['/dev/a1'],
    pool_name: 'data',
    with_storage_pool: { name: 'data' },
  };
  for (const name of names) pools.make({ name, disks: [emptyDisk('a1')] }, order);
  volumes.make('orders', 'data', names.slice(0, copies));
  rack.machines.off(rack.machine('node-1'));
  return rack;
}
