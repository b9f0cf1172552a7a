/** Where each device is mounted, by its number (`8:1`), as `/proc/PID/mountinfo` says. */
export function parseMounts(mountinfo: string): ReadonlyMap<string, string> {
  const lines = mountinfo.split('\n').map((line) => line.split(' '));
  // The first mount of a device is the one that an operator knows; those of containers come after it.
  return new Map(lines.toReversed().flatMap(([, , number, , place]) => (number && place ? [[number, place]] : [])));
}

/** Paths of the devices and files that hold swapped memory, as `/proc/swaps` says. */
export const parseSwaps = (text: string): readonly string[] =>
  text
    .split('\n')
    .slice(1)
    .flatMap((line) => line.split(/\s/, 1))
    .filter((path) => path !== '');
