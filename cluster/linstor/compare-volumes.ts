import type { KubeClient } from '../kube/kube-client.ts';
import { digText } from '../kube/kube-object.ts';

/** The volumes in LINSTOR's database, which lies in Kubernetes and can be read while its controller is off; `undefined` when there is none. */
export async function readKnownVolumes(kube: KubeClient, signal: AbortSignal): Promise<readonly string[] | undefined> {
  // Each release brings a version, and not every table is in each.
  for (const version of await kube.versionsOf('internal.linstor.linbit.com', signal)) {
    const rows = await kube.listResource(version, 'resourcedefinitions', signal);
    // Snapshots are rows of the same table.
    const volumes = rows?.filter((row) => (digText(row, 'spec', 'snapshot_dsp_name') ?? '') === '');
    if (volumes !== undefined) return volumes.map((row) => digText(row, 'spec', 'resource_name')?.toLowerCase() ?? '');
  }
  return undefined;
}

/** Where they differ from the logical volumes of the machines, in words. `devices`: the names in `/dev/mapper`, by machine. */
export function compareVolumes(
  known: readonly string[],
  devices: ReadonlyMap<string, readonly string[]>,
): readonly string[] {
  const copies = [...devices].flatMap(([machine, names]) =>
    names.flatMap(volumeOf).map((volume) => ({ machine, volume })),
  );
  const there = Map.groupBy(copies, ({ volume }) => volume);
  return [
    ...[...there]
      .filter(([volume]) => !known.includes(volume))
      .map(([volume, all]) => `${volume} is on ${all.map(({ machine }) => machine).join(', ')}, and not in the backup`),
    ...known.filter((volume) => !there.has(volume)).map((volume) => `${volume} is in the backup, and on no machine`),
  ];
}

/** LINSTOR calls a logical volume `NAME_00000`; the device mapper puts its group before it, and doubles the hyphens of both. */
function volumeOf(device: string): readonly string[] {
  const name = /^(?:[^-]|--)+-((?:[^-.]|--)+)_\d{5}$/.exec(device)?.[1];
  return name === undefined ? [] : [name.replaceAll('--', '-').toLowerCase()];
}
