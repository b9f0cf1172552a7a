import { copyFile, mkdir, writeFile } from 'node:fs/promises';
import { join } from 'node:path';

/**
 * QEMU flags for a machine with OVMF and a systemd-boot menu of these titles. No entry is bootable, so the loader
 * prints the file that it tried: `system-0.efi` for the first, which is the default.
 */
export async function machineWithMenu(folder: string, titles: readonly string[]): Promise<string> {
  const esp = join(folder, 'esp');
  for (const path of ['EFI/BOOT', 'loader/entries']) await mkdir(join(esp, path), { recursive: true });
  await copyFile('/usr/lib/systemd/boot/efi/systemd-bootx64.efi', join(esp, 'EFI/BOOT/BOOTX64.EFI'));
  await writeFile(join(esp, 'loader/loader.conf'), 'timeout 30\ndefault 0.conf\n');
  for (const [at, title] of titles.entries()) {
    await writeFile(join(esp, `system-${at}.efi`), 'no program');
    await writeFile(join(esp, `loader/entries/${at}.conf`), `title ${title}\nsort-key ${at}\nefi /system-${at}.efi\n`);
  }
  return `-m 128 -bios /usr/share/ovmf/OVMF.fd -drive file=fat:${esp},format=raw,if=virtio,readonly=on`;
}
