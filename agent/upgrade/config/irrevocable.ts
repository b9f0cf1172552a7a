import type { Difference } from '../../status/drift/difference.ts';

/** What stays on a machine when its config is taken back: one row an idea. */
const staying: readonly { readonly what: RegExp; readonly says: string }[] = [
  {
    what: /^((User|Raw|Swap|Existing)?VolumeConfig|LVM\w+|RAID\w+|StoragePoolConfig)\b|^machine\.disks/,
    says: 'partitions and volumes that it makes',
  },
  {
    what: /^cluster\.(inlineManifests|extraManifests)|^Kube\w*ManifestConfig\b/,
    says: 'objects in Kubernetes that it creates',
  },
  { what: /^machine\.files|^EtcFileConfig\b/, says: 'files that it writes' },
];

/** What Talos would not undo by itself if these settings turned out to be bad, in words; nothing when it undoes all of them. */
export function irrevocableIn(differences: readonly Difference[]): readonly string[] {
  const late = differences.filter(({ takes }) => takes === 'reboot').map(({ what }) => what);
  const left = staying.filter(({ what }) => differences.some((one) => what.test(one.what))).map(({ says }) => says);
  return [...left, ...(late.length === 0 ? [] : [`what it boots for: ${late.join(', ')}`])];
}
