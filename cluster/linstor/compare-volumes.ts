import type { KubeClient } from '../kube/kube-client.ts';
import { digText } from '../kube/kube-object.ts';

/**
 * Lists the volumes in LINSTOR's database, which is stored in Kubernetes and readable while the controller is down;
 * `undefined` if there is no database.
 */
export async function readKnownVolumes(kube: KubeClient, signal: AbortSignal): Promise<readonly string[] | undefined> {
  // Each release adds an API version, and not every table exists in each.
  for (const version of await kube.versionsOf('internal.linstor.linbit.com', signal)) {
    const rows = await kube.listResource(version, 'resourcedefinitions', signal);
    // Snapshots are rows of the same table.
    const volumes = rows?.filter((row) => (digText(row, 'spec', 'snapshot_dsp_name') ?? '') === '');
    if (volumes !== undefined) return volumes.map((row) => digText(row, 'spec', 'resource_name')?.toLowerCase() ?? '');
  }
  return undefined;
}

/**
 * Describes how the known volumes differ from the machines' logical volumes. `devices` holds the names in `/dev/mapper`
 * by machine.
 */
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
      .map(([volume, all]) => `${volume} is on ${all.map(({ machine }) => machine).join(', ')} but not in the backup`),
    ...known
      .filter((volume) => !there.has(volume))
      .map((volume) => `${volume} is in the backup but not on any machine`),
  ];
}

/**
 * LINSTOR names a logical volume `NAME_00000`. The device mapper prefixes the volume group and doubles the hyphens in
 * both.
 */
function volumeOf(device: string): readonly string[] {
  const name = /^(?:[^-]|--)+-((?:[^-.]|--)+)_\d{5}$/.exec(device)?.[1];
  return name === undefined ? [] : [name.replaceAll('--', '-').toLowerCase()];
}
