import { databaseOf } from '../etcd/etcd-snapshot.ts';
import type { TalosNode } from '../node/talos-node.ts';

export const memoryKiB = 32_768_000;

/** The node's files and their parent directories, by path. */
export function filesOf(node: TalosNode): ReadonlyMap<string, Uint8Array | 'directory'> {
  const { host, config, systemDisk } = node;
  const install = systemDisk?.install;
  const files = new Map<string, Uint8Array | 'directory'>([['', 'directory']]);
  const put = (path: string, content: Uint8Array | string) => {
    const parts = path.split('/');
    for (let length = 2; length < parts.length; length += 1) files.set(parts.slice(0, length).join('/'), 'directory');
    files.set(path, Buffer.from(content));
  };
  const makeDirectory = (path: string) => {
    put(path, '');
    files.set(path, 'directory');
  };
  put('/proc/sys/kernel/random/boot_id', `${node.bootId}\n`);
  put('/proc/version', 'Linux version 6.18.0-talos (simulated) #1 SMP\n');
  put('/proc/cmdline', 'talos.platform=metal console=tty0 init_on_alloc=1\n');
  put('/proc/meminfo', `MemTotal:       ${memoryKiB} kB\n`);
  put('/etc/os-release', `NAME="Talos"\nID=talos\nVERSION_ID=${node.version}\n`);
  put('/etc/hostname', `${node.hostname}\n`);
  for (const [name, value] of efiVariables(node)) {
    // Four attribute bytes, then a NUL-terminated UTF-16 string.
    put(`/sys/firmware/efi/efivars/${name}-${loader}`, Buffer.from(`\x07\0${value}\0`, 'utf16le'));
  }
  makeDirectory('/var');
  if (config === undefined || install === undefined) return files;
  for (const name of ['control', ...node.mappedDevices]) put(`/dev/mapper/${name}`, '');
  makeDirectory('/var/lib');
  makeDirectory('/var/lib/kubelet');
  if (config.type === 'controlplane') makeDirectory('/var/lib/etcd');
  const cluster = host.fabric.etcd.byId(install.etcd?.clusterId ?? 0n);
  if (config.type === 'controlplane' && cluster !== undefined) {
    put('/var/lib/etcd/member/snap/db', databaseOf(cluster));
    put('/var/lib/etcd/member/wal/0.wal', '');
  }
  return files;
}

/** Vendor GUID of the systemd-boot EFI variables. */
const loader = '4a67b082-0a4c-41cf-b6c7-440b29bb8c4f';

function efiVariables({ systemDisk, host }: TalosNode): readonly (readonly [string, string])[] {
  if (host.machine.bootLoader === 'grub') return [];
  const { next, selected } = systemDisk?.install?.boot ?? {};
  return [
    ...(next === undefined ? [] : [['LoaderEntryDefault', next] as const]),
    ...(selected === undefined ? [] : [['LoaderEntrySelected', selected] as const]),
  ];
}
