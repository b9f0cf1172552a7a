import type { EntryChange } from '../disk/boot-entries.ts';
import type { SimDisk } from '../disk/sim-disk.ts';

/** Output of the Talos 1.13 installer on a UEFI machine before it changes anything. */
export const preflightOutput = (version: string, running: string): readonly string[] => [
  `running Talos installer ${version}`,
  'running pre-flight checks',
  `host Talos version: ${running}`,
  'all pre-flight checks successful',
];

/** Output of the installer during an upgrade. `selected` is the EFI variable LoaderEntrySelected. */
export function upgradeOutput(
  disk: SimDisk,
  version: string,
  { before, removed, added, fallback = '' }: EntryChange,
  selected = '',
): readonly string[] {
  const files = '/boot/EFI/EFI/Linux';
  const { path } = disk.hardware;
  return [
    `probing bootloader on "${path}"`,
    'GRUB: BOOT partition not found, skipping probing',
    `sd-boot: found UKI files: [${before.join(' ')}]`,
    `sd-boot: LoaderEntryDefault: ${fallback}`,
    `sd-boot: LoaderEntrySelected: ${selected}`,
    `sd-boot: found boot entry: ${fallback}`,
    `sd-boot: using ${fallback} as default entry`,
    `found sd-boot bootloader on "${path}"`,
    `sd-boot: found existing UKIs during upgrade: [${before.join(' ')}]`,
    ...removed.map((file) => `removing old UKI: ${files}/${file}`),
    `copying /usr/install/amd64/vmlinuz.efi to ${files}/${added}`,
    'copying /usr/install/amd64/systemd-boot.efi to /boot/EFI/EFI/boot/BOOTX64.efi',
    'updating EFI variables',
    `META: loading from /dev/${disk.partitionName(2)}`,
    `META: saving to /dev/${disk.partitionName(2)}`,
    `installation of ${version} complete`,
  ];
}

/** The lines of the installer's output on a GRUB machine that show its progress. */
export const grubUpgradeOutput = (disk: SimDisk, version: string): readonly string[] => [
  `probing bootloader on "${disk.hardware.path}"`,
  'writing /boot/grub/grub.cfg to disk',
  `installation of ${version} complete`,
];

/** Prefixes each line with a timestamp in the format of Go's log package. */
export const withTimestamps = (lines: readonly string[], at: Date): string => {
  const time = at.toISOString().slice(0, 19).replaceAll('-', '/').replace('T', ' ');
  return lines.map((line) => `${time} ${line}\n`).join('');
};
