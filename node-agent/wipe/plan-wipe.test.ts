import { describe, expect, it } from 'vitest';
import { mentions } from '../../test/fakes/mentions.ts';
import type { BlockDevice } from '../reading/block-device.ts';
import type { NodeReading } from '../reading/read-node.ts';
import { type ProbedDisk, planDiskWipe } from './plan-wipe.ts';

const device = (name: string, type: string, users: readonly BlockDevice[] = [], mapped?: string): BlockDevice => ({
  ...{ name, type, users, path: `/dev/${name}`, number: name, sizeBytes: 1 },
  ...(mapped === undefined ? {} : { mapped }),
});
const read = (disk: BlockDevice, busy: readonly string[] = []): ProbedDisk => ({ disk, busy, signatures: [] });
const member = (path: string, group = 'old') => ({ path, group, groupId: `id-${group}`, isMissing: false });
const reading = (disks: readonly BlockDevice[], more: Partial<NodeReading> = {}): NodeReading => ({
  ...{ disks, physical: [], logical: [], replicas: [], mounts: new Map(), swaps: [] },
  ...more,
});

const array = device('md0', 'raid1');
const [a, b] = [device('sda', 'disk', [device('sda1', 'part', [array])]), device('sdb', 'disk', [array])];

describe('planDiskWipe', () => {
  it('stops an array over two disks once, before either is wiped', () => {
    expect(planDiskWipe(reading([a, b]), [read(a), read(b)])).toEqual({
      kind: 'possible',
      commands: [
        ['mdadm', '--stop', '/dev/md0'],
        ['wipefs', '--all', '/dev/sda1'],
        ['wipefs', '--all', '/dev/sda'],
        ['wipefs', '--all', '/dev/sdb'],
      ],
    });
  });

  const sole = device('sda', 'disk');
  const other = device('sdb', 'disk');
  const replicated = device('sda', 'disk', [device('drbd1', 'disk')]);
  const path = device('sda', 'disk', [device('dm-0', 'mpath', [], 'm')]);
  const replica = {
    ...{ resource: 'r0', node: 'n1', flags: [], isDiskless: false, hasDrbd: true, minors: [1] },
    ...{ connections: {}, volumes: [] },
  };
  it.each<[string, NodeReading, ProbedDisk, RegExp]>([
    ['is a member of an array', reading([a, b]), read(a), mentions('md0', '/dev/sdb')],
    [
      'belongs to an inactive volume group on several disks',
      reading([sole, other], { physical: [member('/dev/sda'), member('/dev/sdb')] }),
      read(sole),
      mentions('old', '/dev/sdb'),
    ],
    ['is used as swap', reading([sole], { swaps: ['/dev/sda'] }), read(sole, ['sda']), mentions('sda', 'swap')],
    // The device tree as a real kernel reports it.
    [
      'is replicated by DRBD',
      reading([replicated], { replicas: [replica] }),
      read(replicated),
      mentions('sda', 'drbd1', 'r0'),
    ],
    ['is one path of a multipath device', reading([path]), read(path), mentions('sda', 'dm-0', 'mpath')],
  ])('refuses a disk that %s', (_what, of, disk, reason) => {
    expect(planDiskWipe(of, [disk])).toEqual({ kind: 'refused', obstacles: [expect.stringMatching(reason)] });
  });

  it('ignores volume groups of the same name on other disks', () => {
    const physical = [member('/dev/sda'), { ...member('/dev/sdb'), groupId: 'another' }];
    expect(planDiskWipe(reading([sole, other], { physical }), [read(sole)]).kind).toBe('possible');
  });
});
