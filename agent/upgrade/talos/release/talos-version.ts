/**
 * Whether this Talos version has separate pull, install and reboot calls (1.13 and later). Older versions do everything
 * in one call, using an image store that cannot be filled in advance.
 */
export const hasLifecycleApi = (version: string): boolean => minorNumber(version) >= 13;

/** Returns the minor version: 13 for `v1.13.9`. */
export const minorNumber = (version: string): number => Number(/^v1\.(\d+)\./.exec(version)?.[1]);
