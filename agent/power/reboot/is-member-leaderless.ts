import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';

/** Whether the machine's etcd responds but has no leader. */
export const isMemberLeaderless = (
  { talos }: Pick<ClusterAccess, 'talos'>,
  entry: MachineSpec,
  signal: AbortSignal,
): Promise<boolean> =>
  talos(entry, (client) => client.etcdStatus({ signal })).then(
    ({ leader }) => leader === undefined,
    () => false,
  );
