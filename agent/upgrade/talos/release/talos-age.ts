/**
 * Talos 1.13 and newer pull, install and reboot in calls of their own. Older ones do all of it in one call, from an image store that
 * nobody else fills.
 */
export const hasLifecycle = (version: string): boolean => minorNumber(version) >= 13;

/** 13 of `v1.13.9`. */
export const minorNumber = (version: string): number => Number(/^v1\.(\d+)\./.exec(version)?.[1]);
