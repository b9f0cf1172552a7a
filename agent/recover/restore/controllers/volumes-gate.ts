import { compareVolumes, readKnownVolumes } from '../../../../cluster/index.ts';
import { defineFault, faultFrom } from '../../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../../rack/access/cluster-access.ts';
import type { TalosClient } from '../../../../talos/index.ts';

const volumesDiffer = defineFault<{ differences: readonly string[] }>('agent/volumes-differ', {
  kind: 'operator',
  exitCode: 3,
  title: ({ differences }) => `LINSTOR may not know what is on the disks: ${differences.join('; ')}`,
  state: () =>
    'etcd and Kubernetes live. Flux and LINSTOR are held still: no volume is made, attached or deleted, and those in use go on.',
  remedy: () =>
    'Save the data of volumes that are not in the backup: their claims will get new, empty ones. Then run rackwright recover --override volumes-compared=REASON.',
});

/** What LINSTOR knows after a restore is what is on the disks of these machines. */
export const volumesGate = (
  { kube, talos }: Pick<ClusterAccess, 'kube' | 'talos'>,
  machines: () => readonly MachineSpec[],
): Gate => ({
  id: 'volumes-compared',
  title: 'LINSTOR knows the volumes that are on the disks, and no others',
  async check(_found, signal) {
    const known = await kube((client) => readKnownVolumes(client, signal));
    const unread: string[] = [];
    const devices = await Promise.all(
      machines().map(async (entry) => {
        const names = await talos(entry, (client) => listDevices(client, signal)).catch((thrown: unknown) => {
          const { message } = faultFrom(thrown);
          if (known !== undefined && !message.includes('no such file'))
            unread.push(`${entry.name} does not say what it has (${message})`);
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
