/**
 * The Talos minor versions that configs can be generated for, oldest first. docs/compatibility.md gives the evidence
 * for each.
 */
export const supportedTalosMinors = ['v1.11', 'v1.12', 'v1.13', 'v1.14', 'v1.15'] as const;

/** The Kubernetes minor versions that each Talos version supports (Talos machinery, compatibility/talos1NN). */
export const supportedKubernetesMinors: Readonly<
  Record<(typeof supportedTalosMinors)[number], readonly [number, number]>
> = { 'v1.11': [29, 34], 'v1.12': [30, 35], 'v1.13': [31, 36], 'v1.14': [32, 37], 'v1.15': [33, 38] };

/** Returns `v1.13` for `v1.13.9` or `v1.13.0-rc.1`. */
export const minorOf = (version: string): string => version.replace(/\.\d+(-.*)?$/, '');

/** The newest known release of each Talos minor version, used for the intermediate steps of an upgrade path. */
export const newestKnownTalos: Readonly<Record<string, string>> = {
  'v1.11': 'v1.11.6',
  'v1.12': 'v1.12.7',
  'v1.13': 'v1.13.10',
  'v1.14': 'v1.14.8',
};
