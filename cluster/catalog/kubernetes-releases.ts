/** The last day of upstream support for each Kubernetes minor version. */
const lastDays: Readonly<Record<string, string>> = {
  '1.28': '2024-10-28',
  '1.29': '2025-02-28',
  '1.30': '2025-07-15',
  '1.31': '2025-11-11',
  '1.32': '2026-02-28',
  '1.33': '2026-06-28',
  '1.34': '2026-10-27',
  '1.35': '2027-02-28',
  '1.36': '2027-06-28',
};

/** The second number of a version such as `v1.35.8` or `1.35`. */
export const minorOf = (version: string): number => Number(version.split('.')[1]);

/** The end of life of a Kubernetes version, or `undefined` if it is not known. */
export const kubernetesEndOfLife = (version: string): string | undefined => lastDays[`1.${minorOf(version)}`];

/** Whether the day after `endOfLife` has begun. */
export const hasEnded = (endOfLife: string | undefined, now: Date): boolean =>
  endOfLife !== undefined && now.toISOString().slice(0, 10) > endOfLife;
