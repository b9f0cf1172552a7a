import { faultFrom } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';

/** Reads whether a machine's etcd has a leader. A member that refuses connections or is not running has none. */
export async function readLeaderState(
  { talos }: Pick<ClusterAccess, 'talos'>,
  entry: MachineSpec,
  signal: AbortSignal,
): Promise<'leader' | 'none' | 'timeout'> {
  const status = await talos(entry, (client) => client.etcdStatus({ signal })).catch(faultFrom);
  if (!('isTimeout' in status)) return status.leader === undefined ? 'none' : 'leader';
  if (!status.isTimeout) return 'none';
  // Talos also reports a timeout for an etcd that is not running.
  const services = await talos(entry, (client) => client.services({ signal })).catch(faultFrom);
  const mayRun =
    'isTimeout' in services
      ? services.isTimeout
      : services.some(({ id, state }) => id === 'etcd' && state === 'Running');
  return mayRun ? 'timeout' : 'none';
}
