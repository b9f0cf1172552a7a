import { z } from 'zod';
import { matchDisk } from './match-disk.ts';
import { SimDisk } from './sim-disk.ts';

export const arrayShape = z.looseObject({
  name: z.string(),
  provisioning: z.looseObject({ volumeSelector: z.looseObject({ match: z.string() }) }),
});
export type ArrayConfig = z.output<typeof arrayShape>;

/**
 * Creates the configured RAID 1 arrays as Talos 1.14 does: from the matching disks that have no partitions, whatever
 * else they hold, and only if there are at least two. Returns the new arrays.
 */
export function assembleArrays(configs: readonly ArrayConfig[], disks: readonly SimDisk[]): readonly SimDisk[] {
  return configs.flatMap(({ name, provisioning }, at) => {
    const selector = { kind: 'expression', expression: provisioning.volumeSelector.match } as const;
    const members = disks.filter(
      (disk) => disk.signatures.every(({ partition }) => partition === 0) && matchDisk(selector, [disk]) !== undefined,
    );
    const [smallest] = members.toSorted((one, other) => Number(one.hardware.sizeBytes - other.hardware.sizeBytes));
    if (smallest === undefined || members.length < 2 || disks.some(({ array }) => array?.name === name)) return [];
    for (const member of members) {
      member.erase();
      member.wipes += 1;
      member.signatures = [{ partition: 0, name: 'linux_raid_member' }];
    }
    const { sizeBytes, rotational } = smallest.hardware;
    const device = `md${127 - at}`;
    const hardware = { name: device, path: `/dev/${device}`, model: '', transport: '', sizeBytes, rotational };
    return [Object.assign(new SimDisk({ ...hardware, signatures: [] }), { array: { name, members } })];
  });
}
