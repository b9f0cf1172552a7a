import type { TalosClient } from '../../talos/index.ts';

/** Transfers etcd leadership to another member before a reboot, because a leader election would stall all writes. */
export async function forfeitEtcdLeadership(
  client: Pick<TalosClient, 'etcdForfeitLeadership'>,
  signal: AbortSignal,
): Promise<void> {
  // A failure is harmless: the member loses its leadership with the reboot anyway.
  await client.etcdForfeitLeadership({ signal }).catch(() => undefined);
}
