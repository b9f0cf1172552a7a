/** Builds the vdev arguments of `zpool create`: `mirror a b mirror c d`. */
export const vdevsOf = (paths: readonly string[], mirror = false): readonly string[] =>
  paths.flatMap((path, at) => (mirror && at % 2 === 0 ? ['mirror', path] : [path]));
