/** Parses `/proc/PID/mountinfo` into mount points by device number (`8:1`). */
export function parseMounts(mountinfo: string): ReadonlyMap<string, string> {
  const lines = mountinfo.split('\n').map((line) => line.split(' '));
  // Keep the first mount of each device, which the operator will recognize. Container mounts come later.
  return new Map(lines.toReversed().flatMap(([, , number, , place]) => (number && place ? [[number, place]] : [])));
}

/** Parses `/proc/swaps` into the paths of swap devices and files. */
export const parseSwaps = (text: string): readonly string[] =>
  text
    .split('\n')
    .slice(1)
    .flatMap((line) => line.split(/\s/, 1))
    .filter((path) => path !== '');
