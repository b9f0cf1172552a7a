import { describe, expect, it } from 'vitest';
import {
  type BlockDevice,
  type DiscoveredVolume,
  diskContentsOf,
  leftoversOn,
  renderContent,
} from './disk-signatures.ts';

const signaturesOn = (disk: string, volumes: readonly DiscoveredVolume[], devices: readonly BlockDevice[]) =>
  diskContentsOf(disk, volumes, devices)?.map((content) => renderContent(disk, content));

describe('diskContentsOf', () => {
  const volumes = [
    { id: 'sda', name: 'gpt' },
    { id: 'sda10', name: '', parent: 'sda' },
    { id: 'sda4', name: 'xfs', parent: 'sda', partitionLabel: 'EPHEMERAL' },
    { id: 'sdb', name: '' },
    { id: 'sdc', name: 'lvm2-pv' },
    { id: 'sdaa', name: 'luks' },
  ];

  it('lists the contents of the disk and its partitions in order', () => {
    expect(signaturesOn('sda', volumes, [])).toEqual(['gpt', 'xfs on sda4 (EPHEMERAL)', 'unknown on sda10']);
    expect(signaturesOn('sdc', volumes, [])).toEqual(['lvm2-pv']);
  });

  it('is empty for a blank disk and undefined for an unprobed one', () => {
    expect(signaturesOn('sdb', volumes, [{ id: 'sdb', secondaries: [] }])).toEqual([]);
    expect(signaturesOn('sdd', volumes, [{ id: 'sdd', secondaries: [] }])).toBeUndefined();
  });

  it('does not report a disk as blank if only the kernel knows that it is in use', () => {
    const devices = [
      { id: 'sdb', secondaries: ['md0'] },
      { id: 'sdb1', parent: 'sdb', secondaries: [] },
      { id: 'sda4', parent: 'sda', secondaries: [] },
    ];
    expect(signaturesOn('sdb', volumes, devices)).toEqual(['unknown on sdb1', 'used by md0']);
    expect(signaturesOn('sda', volumes, devices)).toEqual(signaturesOn('sda', volumes, []));
  });
});

describe('disk content kinds', () => {
  it.each([
    ['gpt', 'partition-table'],
    ['extfs', 'filesystem'],
    ['xfs', 'filesystem'],
    ['lvm2-pv', 'lvm'],
    ['linux_raid_member', 'md'],
    ['zfs', 'zfs'],
    ['bluestore', 'ceph'],
    ['luks', 'luks'],
    ['swap', 'swap'],
    ['talosmeta', 'talos'],
    ['a format from a later Talos version', 'other'],
  ])('%s is %s', (name, kind) => {
    expect(diskContentsOf('sda', [{ id: 'sda', name }], [])).toEqual([{ kind, on: 'sda', format: name }]);
  });

  it.each([
    ['md127', 'md'],
    ['drbd1000', 'drbd'],
    ['dm-0', 'device-mapper'],
    ['bcache0', 'other'],
  ])('a member of %s is %s, even if Talos detects no format', (user, kind) => {
    const devices = [
      { id: 'sda', secondaries: [] },
      { id: 'sda1', parent: 'sda', secondaries: [user] },
    ];
    const contents = diskContentsOf('sda', [{ id: 'sda', name: '' }], devices);
    expect(contents).toEqual([
      { kind: 'unknown', on: 'sda1' },
      { kind, on: 'sda1', user },
    ]);
    expect(contents?.map((content) => renderContent('sda', content))).toEqual([
      'unknown on sda1',
      `sda1 used by ${user}`,
    ]);
  });
});

describe('leftoversOn', () => {
  const on = (...labels: string[]) =>
    labels.map((label, index) => ({ kind: 'filesystem' as const, on: `sda${index + 1}`, format: 'xfs', label }));

  it('lists the partitions of a previous Talos install and which may hold etcd data', () => {
    expect(leftoversOn('sda', on('EFI', 'META', 'STATE', 'EPHEMERAL', 'u-data'))).toEqual([
      { disk: 'sda', partition: 'sda1', label: 'EFI', mayHold: 'boot files' },
      { disk: 'sda', partition: 'sda2', label: 'META', mayHold: 'metadata' },
      { disk: 'sda', partition: 'sda3', label: 'STATE', mayHold: 'machine config' },
      { disk: 'sda', partition: 'sda4', label: 'EPHEMERAL', mayHold: 'etcd and containers' },
      { disk: 'sda', partition: 'sda5', label: 'u-data', mayHold: 'user data' },
    ]);
  });

  it("recognizes the separate volumes of Talos 1.14, but not another system's LOG partition", () => {
    const held = (labels: string[]) => leftoversOn('sda', on(...labels)).map(({ label, mayHold }) => [label, mayHold]);
    expect(held(['META', 'CRI', 'KUBELET', 'LOG'])).toEqual([
      ['META', 'metadata'],
      ['CRI', 'images'],
      ['KUBELET', 'user data'],
      ['LOG', 'logs'],
    ]);
    expect(held(['CRI', 'KUBELET', 'LOG'])).toEqual([]);
  });

  it("does not attribute another system's boot partition to Talos", () => {
    expect(leftoversOn('sda', on('EFI', 'rootfs'))).toEqual([]);
  });
});
