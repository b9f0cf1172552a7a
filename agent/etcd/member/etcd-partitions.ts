import type { PlannedPartition } from '../../../core/plan/plan-view.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { readEtcdPartition } from '../../../talos/index.ts';

const contentsOf = {
  ETCD: 'etcd data',
  EPHEMERAL: 'all of /var, including etcd data, images, logs, and emptyDir and hostPath volumes',
} as const;

/** Reads which partition `wipeEtcd` wipes on each of these control planes, for the plan. */
export async function etcdPartitions(
  { cluster, options }: Pick<OpenRack, 'cluster' | 'options'>,
  machines: readonly MachineSpec[],
): Promise<ReadonlyMap<string, PlannedPartition>> {
  const read = async (entry: MachineSpec) => {
    const label = await cluster.talos(entry, (client) => readEtcdPartition(client, { signal: options.stop }));
    return [entry.name, { label, contents: contentsOf[label] }] as const;
  };
  return new Map(await Promise.all(machines.map(read)));
}
