import { systemArrayName, writtenDisks } from '../../core/machines/machine.ts';
import { renderDiskSelector } from '../../rack/machines/explain-disk-mismatch.ts';
import { arrayOf, resolveDisk, systemIdOf } from '../../rack/machines/matching/resolve-disk.ts';
import { fail, type MachineCheck, notReachableYet, pass, unknown } from './check.ts';

/** Talos adds the selected disks to whichever array one of them belongs to, and installs only on an array of our name. */
export const mirrorCheck: MachineCheck = {
  id: 'mirror-disk',
  title: 'the members of a mirrored system disk belong to no other array',
  isFinal: true,
  evaluate({ entry, talos }) {
    const { mirror, ...first } = entry.disk;
    if (talos === undefined) return notReachableYet(entry.name);
    if (mirror === undefined) return pass('The system disk is not mirrored.');
    const { disks } = talos;
    const choice = resolveDisk(entry.disk, disks);
    if (resolveDisk(first, disks).kind !== 'one')
      return unknown('The install disk is not known.', 'See the install-disk check.');
    if (choice.kind !== 'one')
      return fail(
        `mirrorDisk (${renderDiskSelector(mirror)}) does not select exactly one other disk (${choice.kind}).`,
        'Select it by serial or wwid in the rack file.',
      );
    const members = writtenDisks(choice.disk);
    const foreign = members
      .flatMap((disk) => arrayOf(disk, disks) ?? [])
      .find((one) => one.array?.name !== systemArrayName || systemIdOf(one, disks) !== choice.id);
    const paths = members.map(({ path }) => path).join(' and ');
    return foreign === undefined
      ? pass(`${paths} become a RAID 1 array.`)
      : fail(
          `At least one of ${paths} belongs to the array ${foreign.path}.`,
          `If that array is no longer needed, remove it: talosctl wipe md ${foreign.path} --insecure --nodes ${talos.address}`,
        );
  },
};
