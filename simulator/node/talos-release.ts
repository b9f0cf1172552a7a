/** The minor of a Talos release: 13 of `v1.13.9`. A setting of each simulated machine, and what tells the releases apart. */
export const talosMinor = (version: string): number => Number(/^v1\.(\d+)/.exec(version)?.[1] ?? Number.NaN);

/** Whether this release is of that minor or a later one; with `patch`, that one of the minor or a later one. */
export const isSince = (version: string, minor: number, patch = 0): boolean =>
  talosMinor(version) > minor || (talosMinor(version) === minor && patchOf(version) >= patch);

const patchOf = (version: string): number => Number(/^v1\.\d+\.(\d+)/.exec(version)?.[1] ?? 0);
