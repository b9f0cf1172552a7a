import type { TalosObservation } from '../../../core/machines/machine.ts';

const isDrbd = (device: string) => /^drbd\d/.test(device);

/** Lists the DRBD devices that Talos reports on a machine. */
export const drbdDevices = ({ disks }: TalosObservation): readonly string[] => [
  ...new Set(
    disks
      .flatMap(({ name, contents = [] }) => [name, ...contents.flatMap(({ user = '' }) => [user])])
      .filter((device) => isDrbd(device)),
  ),
];

/** Returns the path of an unprobed disk that DRBD could be using, if the machine's image may include DRBD. */
export const unprobedDrbdCandidate = ({ disks, image }: TalosObservation): string | undefined =>
  image !== undefined && !image.extensions.includes('drbd')
    ? undefined
    : disks.find(({ isUnprobed, transport }) => isUnprobed && transport !== undefined)?.path;
