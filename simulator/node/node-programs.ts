import type { NodeHost, ProgramResult } from '../../node-agent/node-host.ts';
import type { SimDisk } from '../disk/sim-disk.ts';
import { runPoolProgram } from './pool-programs.ts';

const succeeded = (output: object | string): ProgramResult => ({
  exitCode: 0,
  output: typeof output === 'string' ? output : JSON.stringify(output),
  errors: '',
});
const failed = (errors: string): ProgramResult => ({ exitCode: 1, output: '', errors });

/** `wipefs` names for the signatures that Talos names differently. */
const signatureNames: Readonly<Record<string, string>> = { 'lvm2-pv': 'LVM2_member', zfs: 'zfs_member' };

/**
 * Simulates the programs that the node agent runs on a machine's disks, in the recorded output format
 * (test/recorded/node).
 */
export function nodePrograms(disks: readonly SimDisk[]): NodeHost {
  const onDisk = (path: string) => disks.find(({ hardware }) => hardware.path === path);
  const programs: Readonly<Record<string, (args: readonly string[]) => ProgramResult>> = {
    lsblk: () => succeeded({ blockdevices: disks.map(blockDevice) }),
    pvs: () => succeeded({ report: [{ pv: disks.map(physicalVolume) }] }),
    lvs: (args) =>
      succeeded(
        args.includes('--all')
          ? runPoolProgram(disks, ['lvs', ...args])
          : { report: [{ lv: disks.flatMap(logicalVolumes) }] },
      ),
    wipefs(args) {
      const path = args.at(-1) ?? '';
      const disk = onDisk(path);
      if (args.includes('--no-act')) return succeeded(signaturesOf(disk));
      if (disk === undefined) return failed(`wipefs: error: ${path}: probing initialization failed: No such file`);
      if (disk.isActive)
        return failed(`wipefs: error: ${path}: probing initialization failed: Device or resource busy`);
      disk.erase();
      return succeeded('');
    },
    dmsetup(args) {
      const disk = disks.find((one) => one.isActive && volumeOn(one) === args.at(-1));
      if (disk === undefined) return failed(`Device ${args.at(-1) ?? ''} not found`);
      disk.isActive = false;
      return succeeded('');
    },
    nsenter: (args) => succeeded(runPoolProgram(disks, args.slice(args.indexOf('--') + 1))),
    ...Object.fromEntries(
      ['vgcreate', 'lvcreate', 'lvconvert', 'vgrename'].map((name) => [
        name,
        (args: readonly string[]) => succeeded(runPoolProgram(disks, [name, ...args])),
      ]),
    ),
    drbdsetup: () => succeeded('exists -'),
    smartctl(args) {
      const { model, serial, wwid = '' } = onDisk(args.at(-1) ?? '')?.hardware ?? {};
      const health = { smart_status: { passed: true }, temperature: { current: 31 } };
      return succeeded({ model_name: model, serial_number: serial ?? wwid.slice(-8).toUpperCase(), ...health });
    },
  };
  return {
    run: async (program, args) => programs[program]?.(args) ?? { exitCode: undefined, output: '', errors: 'ENOENT' },
    readText: async (path) => {
      const [, name, file] = /^\/sys\/block\/([^/]+)\/(device\/serial|wwid)$/.exec(path) ?? [];
      const hardware = disks.find((disk) => disk.hardware.name === name)?.hardware;
      return file === 'wwid' ? hardware?.wwid : hardware?.serial;
    },
    findProcess: async () => 1,
    isInUse: async (path) => disks.some((disk) => disk.install !== undefined && path.startsWith(disk.hardware.path)),
  };
}

const numberOf = ({ hardware }: SimDisk) => `259:${hardware.name.charCodeAt(4) || hardware.name.charCodeAt(2)}`;
/** The device mapper name of a volume group's single volume on a disk. */
const volumeOn = ({ group = '', hardware }: SimDisk) => `${group}-${hardware.name}`;
const nothing = { model: null, serial: null, wwn: null };

function blockDevice(disk: SimDisk): object {
  const { name, path, sizeBytes, model } = disk.hardware;
  const device = { name, kname: name, path, 'maj:min': numberOf(disk), type: 'disk', size: Number(sizeBytes) };
  if (!disk.isActive) return { ...device, ...nothing, model };
  const volume = volumeOn(disk);
  const made = { name: volume, kname: `dm-${name}`, path: `/dev/mapper/${volume}`, 'maj:min': `254:${numberOf(disk)}` };
  return { ...device, ...nothing, model, children: [{ ...made, ...nothing, type: 'lvm', size: 2 ** 30 }] };
}

const physicalVolume = (disk: SimDisk) => {
  const { name, path } = disk.hardware;
  const ids = disk.group !== undefined ? { vg_name: disk.group, vg_uuid: `vg-${name}`, pv_uuid: `pv-${name}` } : {};
  const used = disk.isUnused ? 0n : disk.hardware.sizeBytes;
  return { pv_name: path, vg_name: '', vg_uuid: '', pv_uuid: '', pv_missing: '', pv_used: String(used), ...ids };
};

const logicalVolumes = (disk: SimDisk) =>
  disk.group !== undefined
    ? [
        {
          ...{ lv_name: 'data', vg_uuid: `vg-${disk.hardware.name}`, lv_size: String(2 ** 30) },
          ...{ data_percent: '', metadata_percent: '', lv_health_status: '' },
        },
      ]
    : [];

function signaturesOf(disk: SimDisk | undefined): object | string {
  const found = disk?.signatures.filter(({ partition }) => partition === 0) ?? [];
  if (disk === undefined || found.length === 0) return '';
  const { name: device } = disk.hardware;
  return {
    signatures: found.map(({ name }) => ({
      ...{ device, offset: '0x218', type: signatureNames[name] ?? name },
      ...{ uuid: `${name}-of-${device}`, label: disk.layout.zpool ?? null },
    })),
  };
}
