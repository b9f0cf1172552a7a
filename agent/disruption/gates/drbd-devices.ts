import type { TalosObservation } from '../../../core/machines/machine.ts';

const isDrbd = (device: string) => /^drbd\d/.test(device);

/** The DRBD devices that a machine has open, as far as Talos shows it. */
export const drbdDevices = ({ disks }: TalosObservation): readonly string[] => [
  ...new Set(
    disks
      .flatMap(({ name, contents = [] }) => [name, ...contents.flatMap(({ user = '' }) => [user])])
      .filter((device) => isDrbd(device)),
  ),
];

/** A disk of which nobody knows who uses it, on a machine whose Talos may have DRBD. */
export const unreadForDrbd = ({ disks, image }: TalosObservation): string | undefined =>
  image !== undefined && !image.extensions.includes('drbd')
    ? undefined
    : disks.find(({ isUnprobed, transport }) => isUnprobed && transport !== undefined)?.path;
