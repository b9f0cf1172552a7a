import { compareVolumes, readKnownVolumes } from '../../../../cluster/index.ts';
import { defineFault, faultFrom } from '../../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import type { TalosClient } from '../../../../talos/index.ts';

const volumesDiffer = defineFault<{ differences: readonly string[] }>('agent/volumes-differ', {
  kind: 'operator',
  exitCode: 3,
  title: ({ differences }) => `The restored LINSTOR state may not match the disks: ${differences.join('; ')}`,
  state: () =>
    'etcd and Kubernetes are running. Flux and LINSTOR are paused, so no volume is created, attached or deleted. Volumes in use keep working.',
  remedy: () =>
    'Save the data of volumes that are not in the backup: their PVCs will get new, empty volumes. Then run rackwright recover --override volumes-compared=REASON.',
});

/** Checks that the volumes in the restored LINSTOR state match those on the machines' disks. */
export const volumesGate = (
  { kube, talos }: Pick<ClusterAccess, 'kube' | 'talos'>,
  machines: () => readonly MachineSpec[],
): Gate => ({
  id: 'volumes-compared',
  title: 'The volumes in LINSTOR match those on the disks',
  async check(_found, signal) {
    const known = await kube((client) => readKnownVolumes(client, signal));
    const unread: string[] = [];
    const devices = await Promise.all(
      machines().map(async (entry) => {
        const names = await talos(entry, (client) => listDevices(client, signal)).catch((thrown: unknown) => {
          const { message } = faultFrom(thrown);
          if (known !== undefined && !message.includes('no such file'))
            unread.push(`cannot list the volumes on ${entry.name} (${message})`);
          return [];
        });
        return [entry.name, names] as const;
      }),
    );
    const differences = [...compareVolumes(known ?? [], new Map(devices)), ...unread];
    return differences.length === 0 ? pass : stop(volumesDiffer({ differences }));
  },
});

const listDevices = (client: Pick<TalosClient, 'listFiles'>, signal: AbortSignal) =>
  Array.fromAsync(client.listFiles({ root: '/dev/mapper' }, { signal }), ({ relativePath }) => relativePath);
