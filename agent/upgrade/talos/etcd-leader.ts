import type { OpenRack } from '../../../rack/run/open-rack.ts';

/** Returns the name of the control plane that is the etcd leader, or `undefined` if no member reports itself as leader. */
export async function etcdLeader(rack: OpenRack): Promise<string | undefined> {
  const { cluster, options } = rack;
  const controlPlanes = options.rackFile.spec.machines.filter(({ role }) => role === 'controlplane');
  const answers = controlPlanes.map((entry) =>
    cluster
      .talos(entry, (client) => client.etcdStatus({ signal: options.stop }))
      .then(({ leader, memberId }) => (leader === memberId ? entry.name : undefined))
      .catch(() => undefined),
  );
  return (await Promise.all(answers)).find((name) => name !== undefined);
}
