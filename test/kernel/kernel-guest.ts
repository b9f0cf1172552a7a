import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { createWriteStream } from 'node:fs';
import { chmod, copyFile, mkdir, mkdtemp, readFile, rm, truncate, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { basename, join } from 'node:path';
import { pipeline } from 'node:stream/promises';
import type { ProgramResult } from '../../node-agent/node-host.ts';
import { buildRootfs } from '../../packaging/node-image/build-rootfs.ts';
import { bundleProgram } from '../../packaging/node-image/bundle-program.ts';
import { linuxKernel, linuxModules } from '../firmware/debian-package.ts';
import { RunningProgram } from '../firmware/running-program.ts';
import type { GuestRequest } from './guest-program.ts';

/** Modules of Debian's cloud kernel, with their dependencies. */
const modules = [
  ...['virtio', 'virtio_ring', 'virtio_pci', 'virtio_pci_modern_dev', 'virtio_pci_legacy_dev', 'virtio_scsi'],
  ...['scsi_common', 'scsi_mod', 'sd_mod', 'dm-mod', 'dm-bufio', 'dm-persistent-data', 'dm-bio-prison', 'dm-thin-pool'],
  ...['dm-log', 'dm-region-hash', 'dm-mirror'],
  ...[
    'dm-raid',
    'raid456',
    'raid6_pq',
    'xor',
    'async_tx',
    'async_xor',
    'async_pq',
    'async_memcpy',
    'async_raid6_recov',
    'fuse',
  ],
  ...['dm-crypt', 'md-mod', 'raid1', 'libcrc32c', 'lru_cache', 'drbd'],
];

const diskBytes = 128 * 1024 * 1024;

/**
 * A real Linux kernel in QEMU with the node agent image as its root. It has SCSI disks with the given serial numbers,
 * starting at `/dev/sda`, and one NVMe disk.
 */
export class KernelGuest {
  readonly #folder: string;
  readonly #machine: RunningProgram;

  private constructor(folder: string, machine: RunningProgram) {
    this.#folder = folder;
    this.#machine = machine;
  }

  static async start(serials: readonly string[], nvme: string): Promise<KernelGuest> {
    const folder = await mkdtemp(join(tmpdir(), 'rackwright-kernel-'));
    const initrd = await makeInitrd(folder);
    const drive = async (id: string) => {
      const file = join(folder, id);
      await writeFile(file, '');
      await truncate(file, diskBytes);
      return ['-drive', `if=none,id=${id},format=raw,cache=unsafe,file=${file}`];
    };
    const disks = await Promise.all(
      serials.map(async (serial, at) => [
        ...(await drive(`d${at}`)),
        ...['-device', `scsi-hd,scsi-id=${at},drive=d${at},serial=${serial},wwn=0x5000c500a00000${at + 10}`],
      ]),
    );
    const machine = new RunningProgram('setpriv', [
      ...['--pdeathsig', 'KILL', 'qemu-system-x86_64', '-machine', 'q35', '-cpu', 'max', '-accel', 'tcg', '-smp', '1'],
      ...['-m', '1024', '-nodefaults', '-no-reboot', '-display', 'none', '-monitor', 'none'],
      ...['-kernel', await linuxKernel('amd64'), '-initrd', initrd],
      ...['-append', 'console=ttyS0 panic=1 no_timer_check quiet'],
      ...['-serial', `file:${join(folder, 'console.log')}`, '-serial', 'stdio'],
      ...['-device', 'virtio-scsi-pci', ...disks.flat()],
      ...[...(await drive('nvme')), '-device', `nvme,drive=nvme,serial=${nvme}`],
    ]);
    const guest = new KernelGuest(folder, machine);
    try {
      await machine.until('the guest starts', (printed) => printed.includes('ready') || undefined);
    } catch (thrown) {
      const console = await readFile(join(folder, 'console.log'), 'utf8');
      await guest.stop();
      throw new Error(`guest console:\n${console.slice(-3000)}`, { cause: thrown });
    }
    return guest;
  }

  /** Runs a shell command in the guest and returns its output. Rejects on failure. */
  async shell(words: string): Promise<string> {
    const { exitCode, output, errors } = (await this.#ask({ shell: words })) as ProgramResult;
    if (exitCode !== 0) throw new Error(`${words}: ${errors}`);
    return output;
  }

  /** Runs a node agent command and returns its result. */
  order(command: object): Promise<unknown> {
    return this.#ask({ order: command });
  }

  async stop(): Promise<void> {
    await this.#machine.stop();
    await rm(this.#folder, { recursive: true, force: true });
  }

  async #ask(request: GuestRequest): Promise<unknown> {
    const { length } = this.#machine.printed;
    this.#machine.type(`${JSON.stringify(request)}\n`);
    const find = (printed: string) => /^answer (.+)\n/m.exec(printed.slice(length))?.[1];
    return JSON.parse(await this.#machine.until(JSON.stringify(request), find)) as unknown;
  }
}

/**
 * Builds the initrd from two concatenated archives, which the kernel unpacks in order: the node agent image and the
 * guest's files.
 */
async function makeInitrd(folder: string): Promise<string> {
  const [root, guest] = [join(folder, 'root'), join(folder, 'guest')];
  await mkdir(root);
  await buildRootfs(root, ['kmod', 'cryptsetup-bin', 'fdisk', 'zfs-fuse']);
  const own = join(guest, 'usr', 'lib', 'guest');
  await mkdir(own, { recursive: true });
  await copyFile('/bin/busybox', join(own, 'busybox'));
  await bundleProgram('test/kernel/guest-program.ts', join(own, 'guest-program.mjs'));
  await copyFile(join(import.meta.dirname, 'guest-init.sh'), join(guest, 'init'));
  await chmod(join(guest, 'init'), 0o755);
  await copyFile(join(import.meta.dirname, 'zpool.sh'), join(own, 'zpool.sh'));
  await chmod(join(own, 'zpool.sh'), 0o755);
  const kernel = basename(await linuxKernel('amd64')).replace('vmlinuz-', '');
  const place = join(guest, 'usr', 'lib', 'modules', kernel);
  await mkdir(place, { recursive: true });
  for (const [name, path] of await linuxModules('amd64', modules)) await copyFile(path, join(place, `${name}.ko`));

  const initrd = join(folder, 'initrd');
  for (const from of [root, guest]) await pack(from, initrd);
  await rm(root, { recursive: true });
  return initrd;
}

async function pack(from: string, archive: string): Promise<void> {
  const cpio = spawn('sh', ['-c', 'find . | cpio --quiet -o -H newc -R 0:0'], {
    cwd: from,
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const over = once(cpio, 'close');
  await pipeline(cpio.stdout, createWriteStream(archive, { flags: 'a' }));
  const [code] = (await over) as (number | null)[];
  if (code !== 0) throw new Error(`cpio could not pack ${from}`);
}
