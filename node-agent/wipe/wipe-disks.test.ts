import { describe, expect, it } from 'vitest';
import { mentioning } from '../../test/fakes/mentions.ts';
import { RecordedNode } from '../../test/recorded/recorded-node.ts';
import { inspectNodeDisks, wipeNodeDisks } from './wipe-disks.ts';

const names = [{ serial: 'SER2' }];

describe('a disk with a leftover volume group', () => {
  it('is listed with its group, contents and last use, without changes', async () => {
    const node = new RecordedNode();
    const { disks, obstacles } = await inspectNodeDisks(node, names);
    expect(disks).toMatchObject([
      {
        path: '/dev/sda',
        holds: [
          mentioning('oldvg', 'data'),
          mentioning('ext4', '"web"', 'oldvg-data'),
          mentioning('LVM2_member', 'sda'),
        ],
        lastUse: expect.stringMatching(/2026-12-17T/) as string,
      },
    ]);
    expect([obstacles, node.changes]).toEqual([[], []]);
  });

  it('is torn down from the top device and wiped last', async () => {
    const node = new RecordedNode();
    const [disk] = (await inspectNodeDisks(node, names)).disks;
    const { obstacles } = await wipeNodeDisks(node, names, disk?.marks ?? []);
    expect(node.changes).toEqual(['dmsetup remove --noudevsync oldvg-data', 'wipefs --all /dev/sda']);
    // The recorded disk never becomes empty, which shows that exit code 0 alone is not trusted.
    expect(obstacles).toEqual([mentioning('/dev/sda', 'LVM2_member')]);
  });

  it('is left unchanged if it is in use or has unapproved contents', async () => {
    const node = new RecordedNode();
    expect((await wipeNodeDisks(node, names, [])).obstacles).toEqual([
      mentioning('LVM2_member', 'R25DdP-Wi1O-723K-mbbH-ssEB-nV8H-TiGYxl', 'sda'),
    ]);
    const [disk] = (await inspectNodeDisks(node, names)).disks;
    node.busy.add('/dev/mapper/oldvg-data');
    node.files = { '/proc/1/mountinfo': '36 25 254:0 / /var/lib/web rw - ext4 /dev/mapper/oldvg-data rw\n' };
    const { obstacles } = await wipeNodeDisks(node, names, disk?.marks ?? []);
    expect([obstacles, node.changes]).toEqual([[mentioning('oldvg-data', '/var/lib/web')], []]);
  });

  it('is identified through sysfs when udev is unavailable', async () => {
    const node = new RecordedNode();
    node.files = {
      '/sys/block/sdb/device/vpd_pg80': '\0\uFFFD\0\u0014      S64GNE0T700211',
      '/sys/block/sdb/device/wwid': 'naa.5000c500a1b2c3d4\n',
    };
    const { disks } = await inspectNodeDisks(node, [{ serial: 'S64GNE0T700211' }]);
    expect(disks).toMatchObject([{ path: '/dev/sdb' }]);
    expect((await inspectNodeDisks(node, [{ wwid: 'naa.5000c500a1b2c3d4' }])).disks).toHaveLength(1);
  });

  it('is not found by an unknown serial', async () => {
    const { disks, obstacles } = await inspectNodeDisks(new RecordedNode(), [{ serial: 'SER' }]);
    expect([disks, obstacles]).toEqual([[], [mentioning('SER')]]);
  });
});
