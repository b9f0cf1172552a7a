import { existsSync } from 'node:fs';
import { copyFile, truncate, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import type { RunningProgram } from '../firmware/running-program.ts';
import { type RackNetwork, tapOf } from './rack-network.ts';
import type { Settings } from './settings.ts';
import type { Machine } from './topology.ts';

const kvm = ['-accel', 'kvm', '-cpu', 'host', '-smp', '2'];
/** Westmere is x86-64-v2, which Talos needs, without the AVX instructions that are slow to emulate. */
const emulation = ['-accel', 'tcg', '-cpu', 'Westmere', '-smp', '1'];

export const diskOf = (directory: string, { name }: Machine): string => join(directory, `${name}.disk`);

/** Starts a UEFI machine that boots from its disk, or by PXE while that is empty. Disk and NVRAM persist in `directory`. */
export async function powerOn(network: RackNetwork, settings: Settings, machine: Machine): Promise<RunningProgram> {
  const { directory, hasKvm } = settings;
  const disk = diskOf(directory, machine);
  const nvram = join(directory, `${machine.name}.nvram`);
  if (!existsSync(disk)) {
    await copyFile('/usr/share/OVMF/OVMF_VARS_4M.fd', nvram);
    await writeFile(disk, '');
    await truncate(disk, 20 * 2 ** 30);
  }
  return network.start(machine.name, [
    ...['qemu-system-x86_64', '-machine', 'q35', ...(hasKvm ? kvm : emulation), '-m', String(machine.memoryMegabytes)],
    ...['-uuid', machine.uuid, '-nodefaults', '-display', 'none', '-monitor', 'none', '-serial', 'stdio'],
    ...['-drive', 'if=pflash,format=raw,unit=0,readonly=on,file=/usr/share/OVMF/OVMF_CODE_4M.fd'],
    ...['-drive', `if=pflash,format=raw,unit=1,file=${nvram}`],
    ...['-drive', `if=none,id=disk,format=raw,cache=unsafe,discard=unmap,detect-zeroes=unmap,file=${disk}`],
    ...['-device', `nvme,drive=disk,serial=${machine.diskSerial},bootindex=1`],
    ...['-netdev', `tap,id=net,ifname=${tapOf(machine)},script=no,downscript=no`],
    // Without a ROM the firmware's own PXE client is used, which needs a source of random numbers.
    ...['-device', `virtio-net-pci,netdev=net,mac=${machine.mac},bootindex=2,romfile=`, '-device', 'virtio-rng-pci'],
    ...['-fw_cfg', 'name=opt/org.tianocore/IPv6PXESupport,string=n'],
  ]);
}
