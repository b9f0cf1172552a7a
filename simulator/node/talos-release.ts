/** The minor version of a Talos release: 13 for `v1.13.9`. */
export const talosMinor = (version: string): number => Number(/^v1\.(\d+)/.exec(version)?.[1] ?? Number.NaN);

/** Whether `version` is at least v1.`minor`.`patch`. */
export const isTalosAtLeast = (version: string, minor: number, patch = 0): boolean =>
  talosMinor(version) > minor || (talosMinor(version) === minor && patchOf(version) >= patch);

const patchOf = (version: string): number => Number(/^v1\.\d+\.(\d+)/.exec(version)?.[1] ?? 0);
