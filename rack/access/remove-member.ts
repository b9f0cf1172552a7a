import { defineFault, type Fault, faultFrom } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from './cluster-access.ts';
import { queryAny } from './query-any.ts';

const etcdUnreachable = defineFault<{ via: string }>('agent/etcd-out-of-reach', {
  kind: 'operator',
  exitCode: 3,
  title: ({ via }) => `Talos on ${via} cannot reach the etcd members, so it cannot remove one`,
  state: () => 'etcd membership is unchanged, and no disk was written.',
  remedy: () =>
    'While the Kubernetes API is down, a machine that has rebooted since looks for etcd only at the VIP, where cluster.etcd.advertisedSubnets stops etcd from listening. Restore the API, or remove that setting (rackwright up does so if an earlier version wrote it) and reboot the control planes one at a time while etcd is healthy. Then run the same command again.',
});

/**
 * Whether a call hung on an otherwise reachable machine, which means that Talos is looking for etcd at an address where
 * it does not listen.
 */
export const isEtcdUnreachable = ({ code }: Pick<Fault, 'code'>): boolean => code === 'talos/unreachable';

/**
 * Removes an etcd member through any of these control planes. It uses the id, because a live member may have the same
 * name. Fault: `agent/etcd-out-of-reach` if none of them can reach the others.
 */
export async function removeMember(
  id: bigint,
  { by, talos, signal }: { by: readonly MachineSpec[]; talos: ClusterAccess['talos']; signal: AbortSignal },
): Promise<void> {
  const faults: Fault[] = [];
  const query = (one: MachineSpec) =>
    talos(one, (client) => client.etcdRemoveMember(id, { signal })).catch((thrown: unknown) => {
      faults.push(faultFrom(thrown));
      throw thrown;
    });
  await queryAny(by, query).catch((thrown: unknown) => {
    if (faults.length === 0 || signal.aborted || !faults.every(isEtcdUnreachable)) throw thrown;
    throw etcdUnreachable({ via: by.map(({ name }) => name).join(', ') }, { cause: thrown });
  });
}
