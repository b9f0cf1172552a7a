import { describe, expect, it } from 'vitest';
import { faultFrom } from '../../../core/fault.ts';
import { inMaintenance } from '../../../core/machines/in-maintenance.fixture.ts';
import type { Disk, DiskContent } from '../../../core/machines/machine.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { resourceKinds } from '../../../talos/index.ts';
import { diskWiper } from './disk-wiper.ts';
import type { MachineDiskObservation } from './inspect-disks.ts';

const unsupported = () => Object.assign(faultFrom(new Error('no such resource type')), { code: 'talos/not-supported' });

type Kind = keyof typeof resourceKinds;
type Contents = readonly Partial<DiskContent>[];

interface Node {
  /** Contents by disk. The serial of a disk is its name, and only `sdb` is selected. */
  disks: Record<string, Contents>;
  resources?: Partial<Record<Kind, Record<string, object>>>;
  mounts?: string[];
  hasPool?: boolean;
  rack?: Partial<RackSpec>;
}

const xfs: Contents = [
  { kind: 'partition-table', format: 'gpt' },
  { kind: 'filesystem', format: 'xfs', on: 'sdb1' },
];
const inactiveLvm: Contents = [{ kind: 'lvm', format: 'lvm2-pv' }];
const activeLvm: Contents = [...inactiveLvm, { kind: 'device-mapper', user: 'dm-0' }];
const inArray: Contents = [
  { kind: 'md', format: 'linux_raid_member' },
  { kind: 'md', user: 'md0' },
];
const volume = {
  name: 'data',
  vgName: 'old',
  role: 'public',
  deviceOpen: '',
  dmPath: '/dev/mapper/old-data',
  kernelMinor: '0',
};
/** The LVM resources of Talos 1.14. */
const lvm = (members: readonly string[], change = {}) => ({
  lvmPhysicalVolumes: Object.fromEntries(members.map((name) => [name, { device: `/dev/${name}`, vgName: 'old' }])),
  lvmLogicalVolumes: { data: { ...volume, ...change } },
});
const withAgent = { nodeAgent: 'registry.lab/agent:1' };

function wiperOf(node: Node) {
  const calls: string[] = [];
  const disks = (): Disk[] =>
    Object.entries(node.disks).map(([name, contents]) => ({
      name,
      path: `/dev/${name}`,
      serial: name,
      sizeBytes: 2n ** 40n,
      ...(name.startsWith('sd') && { transport: 'sata' }),
      rotational: false,
      readOnly: false,
      signatures: contents.map(({ kind }) => String(kind)),
      contents: contents.map((one) => ({ kind: 'other', on: name, ...one })),
    }));
  const client = {
    async cosiList({ type }: { type: string }) {
      const kind = Object.entries(resourceKinds).find(([, one]) => one.type === type)?.[0] as Kind;
      const own =
        kind === 'disks' ? Object.fromEntries(disks().map(({ name }) => [name, { serial: name }])) : undefined;
      const listed = node.resources?.[kind] ?? own;
      if (listed === undefined && kind.startsWith('lvm')) throw unsupported();
      return Object.entries(listed ?? {}).map(([id, spec]) => ({ id, spec }));
    },
    mountSources: async () => node.mounts ?? [],
    removeVolumeGroup: async (name: string) => void calls.push(`remove ${name}`),
    destroyArray: async (path: string) => void calls.push(`destroy ${path}`),
    wipeDevices: async (devices: readonly object[]) => void calls.push(`wipe ${JSON.stringify(devices)}`),
  };
  const viaAgent = async () => {
    calls.push('agent');
    return { disks: [], obstacles: [] };
  };
  const wiper = diskWiper({
    spec: { machines: [{ name: 'n1' }], ...node.rack } as RackSpec,
    inspect: async () =>
      ({
        talos: { ...inMaintenance, systemDisk: 'sda', disks: disks() },
        linstor: {
          nodes: [{ name: 'n1', connection: 'ONLINE' }],
          pools: node.hasPool ? [{ node: 'n1' }] : [],
          free: [],
        },
      }) as unknown as MachineDiskObservation,
    talos: (_entry, use) => use(client as never),
    agent: { inspect: viaAgent, empty: viaAgent },
  });
  /** Inspects sdb and tries to wipe what was shown, even if the inspection objected. */
  const wipe = async (meanwhile = () => {}) => {
    const names = [{ serial: 'sdb' }];
    const shown = await wiper.inspect('n1', names);
    meanwhile();
    const { obstacles } = await wiper.empty(
      'n1',
      names,
      shown.disks.flatMap(({ marks }) => marks),
    );
    return { calls, obstacles: obstacles.join('; ') };
  };
  return { wiper, wipe };
}

const wipeSdb = 'wipe [{"name":"sdb"}]';

describe('diskWiper', () => {
  it.each<[string, Node, string[]]>([
    ['a filesystem', { disks: { sdb: xfs, sdc: inactiveLvm } }, []],
    ['a filesystem, although the rack has a node agent', { disks: { sdb: xfs }, rack: withAgent }, []],
    ['ZFS', { disks: { sdb: [{ kind: 'zfs' }] } }, []],
    ['an inactive volume group', { disks: { sdb: inactiveLvm, sdc: xfs } }, []],
    ['an active volume group on 1.14', { disks: { sdb: activeLvm }, resources: lvm(['sdb']) }, ['remove old']],
    ['an array on 1.14', { disks: { sdb: inArray, md0: [] }, resources: lvm([]) }, ['destroy /dev/md0']],
  ])('wipes %s through Talos, with its checks on', async (_, node, first) => {
    expect(await wiperOf(node).wipe()).toEqual({ calls: [...first, wipeSdb], obstacles: '' });
  });

  it.each<[string, Node]>([
    ['sdb1', { disks: { sdb: xfs }, mounts: ['/dev/sdb1'] }],
    ['u-data', { disks: { sdb: xfs }, resources: { volumeStatuses: { 'u-data': { location: '/dev/sdb1' } } } }],
    ['sdc', { disks: { sdb: activeLvm, sdc: activeLvm }, resources: lvm(['sdb', 'sdc']) }],
    ['old/data', { disks: { sdb: activeLvm }, resources: lvm(['sdb'], { deviceOpen: 'open' }) }],
    ['old/data', { disks: { sdb: activeLvm }, resources: lvm(['sdb'], { deviceOpen: 'unknown' }) }],
    ['old/data', { disks: { sdb: activeLvm }, resources: lvm(['sdb']), mounts: [volume.dmPath] }],
    [
      'old/data',
      {
        disks: { sdb: activeLvm },
        resources: { ...lvm(['sdb']), blockDevices: { 'dm-0': { secondaries: ['drbd1000'] } } },
      },
    ],
    ['sda', { disks: { sda: inArray, sdb: inArray, md0: [] }, resources: lvm([]) }],
    ['md0', { disks: { sdb: inArray, md0: [] }, resources: lvm([]), mounts: ['/dev/md0'] }],
  ])('writes nothing and names %s (%#)', async (named, node) => {
    const { wiper, wipe } = wiperOf(node);
    expect(await wipe()).toEqual({ calls: [], obstacles: expect.stringContaining(named) as unknown });
    expect(wiper.lacksAgent('n1')).toBe(false);
  });

  it('writes nothing if a disk changes while it is inspected', async () => {
    const { wiper, wipe } = wiperOf({ disks: { sdb: xfs }, resources: { disks: { sdb: { serial: 'another' } } } });
    expect(await wipe()).toEqual({ calls: [], obstacles: expect.stringMatching(/\w/) as unknown });
    expect(wiper.lacksAgent('n1')).toBe(false);
  });

  it.each<[string, Node]>([
    ['an active volume group before 1.14', { disks: { sdb: activeLvm } }],
    ['an array before 1.14', { disks: { sdb: inArray, md0: [] } }],
    ['LVM on an array', { disks: { sdb: inArray, md0: inactiveLvm }, resources: lvm(['md0']) }],
    ['a disk under DRBD', { disks: { sdb: [{ kind: 'drbd', user: 'drbd1000' }] }, resources: lvm([]) }],
    ['a volume group that may span another disk', { disks: { sdb: inactiveLvm, sdc: inactiveLvm } }],
    ['a volume group that may be a LINSTOR pool', { disks: { sdb: inactiveLvm }, hasPool: true }],
    [
      'ZFS that may be a local pool',
      { disks: { sdb: [{ kind: 'zfs' }] }, rack: { storage: { driver: 'local' } as never } },
    ],
    ['a disk that only Talos takes for blank', { disks: { sdb: [] } }],
  ])('leaves %s to the node agent, and writes nothing without one', async (_, node) => {
    const alone = wiperOf(node);
    expect(await alone.wipe()).toMatchObject({ calls: [], obstacles: expect.stringContaining('/dev/sdb') as unknown });
    expect(alone.wiper.lacksAgent('n1')).toBe(true);
    expect((await wiperOf({ ...node, rack: { ...node.rack, ...withAgent } }).wipe()).calls).toEqual(['agent', 'agent']);
  });

  it('does not wipe contents that changed after they were shown', async () => {
    const node = { disks: { sdb: xfs } };
    const result = await wiperOf(node).wipe(() => {
      node.disks.sdb = [{ kind: 'ceph', format: 'bluestore' }];
    });
    expect(result).toEqual({ calls: [], obstacles: expect.stringContaining('/dev/sdb') as unknown });
  });

  it('does not take an unreadable volume for an unused one', async () => {
    const node = { disks: { sdb: activeLvm }, resources: lvm(['sdb'], { deviceOpen: undefined }) };
    await expect(wiperOf(node).wipe()).rejects.toMatchObject({ code: 'talos/block-usage-unreadable' });
  });
});
