import type { Difference } from '../../status/drift/difference.ts';

/** The effects that remain after a machine config is reverted, by the config paths that cause them. */
const lastingEffects: readonly { readonly what: RegExp; readonly says: string }[] = [
  {
    what: /^((User|Raw|Swap|Existing)?VolumeConfig|LVM\w+|RAID\w+|StoragePoolConfig)\b|^machine\.disks/,
    says: 'created partitions and volumes',
  },
  {
    what: /^cluster\.(inlineManifests|extraManifests)|^Kube\w*ManifestConfig\b/,
    says: 'created Kubernetes objects',
  },
  { what: /^machine\.files|^EtcFileConfig\b/, says: 'written files' },
];

/**
 * Describes the effects of these changes that Talos would not revert automatically. Empty if it reverts all of them.
 */
export function irreversibleEffects(differences: readonly Difference[]): readonly string[] {
  const rebootPaths = differences.filter(({ takes }) => takes === 'reboot').map(({ what }) => what);
  const left = lastingEffects
    .filter(({ what }) => differences.some((one) => what.test(one.what)))
    .map(({ says }) => says);
  return [...left, ...(rebootPaths.length === 0 ? [] : [`changes that need a reboot (${rebootPaths.join(', ')})`])];
}
