import type { TalosClient } from '../../talos/index.ts';

/** Another member leads etcd before this one goes: an election in the middle of a reboot holds up every write. */
export async function handOver(client: Pick<TalosClient, 'etcdForfeitLeadership'>, signal: AbortSignal): Promise<void> {
  // One that cannot hand over loses its leadership by the reboot all the same.
  await client.etcdForfeitLeadership({ signal }).catch(() => undefined);
}
