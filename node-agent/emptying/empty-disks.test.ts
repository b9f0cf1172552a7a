import { describe, expect, it } from 'vitest';
import { RecordedNode } from '../../test/recorded/recorded-node.ts';
import { emptyDisks, lookAtDisks } from './empty-disks.ts';

const names = [{ serial: 'SER2' }];

describe('a disk with an old volume group', () => {
  it('is shown with the group, what is in it, and when it was used last, and nothing is changed', async () => {
    const node = new RecordedNode();
    const { disks, obstacles } = await lookAtDisks(node, names);
    expect(disks).toMatchObject([
      {
        path: '/dev/sda',
        holds: ['volume group oldvg with data', 'ext4 "web" on oldvg-data', 'LVM2_member on sda'],
        lastUse: expect.stringMatching(/^written 2026-12-17T/) as string,
      },
    ]);
    expect([obstacles, node.changes]).toEqual([[], []]);
  });

  it('is taken apart from the top, and wiped at the end', async () => {
    const node = new RecordedNode();
    const [disk] = (await lookAtDisks(node, names)).disks;
    const { obstacles } = await emptyDisks(node, names, disk?.marks ?? []);
    expect(node.changes).toEqual(['dmsetup remove --noudevsync oldvg-data', 'wipefs --all /dev/sda']);
    // The recorded disk never gets empty: that a command ended well is not believed.
    expect(obstacles).toEqual([expect.stringContaining('/dev/sda still holds LVM2_member')]);
  });

  it('is left as it is when it holds something that nobody has approved, or somebody uses it', async () => {
    const node = new RecordedNode();
    expect((await emptyDisks(node, names, [])).obstacles).toEqual([expect.stringContaining('nobody has approved')]);
    const [disk] = (await lookAtDisks(node, names)).disks;
    node.busy.add('/dev/mapper/oldvg-data');
    node.files = { '/proc/1/mountinfo': '36 25 254:0 / /var/lib/web rw - ext4 /dev/mapper/oldvg-data rw\n' };
    const { obstacles } = await emptyDisks(node, names, disk?.marks ?? []);
    expect([obstacles, node.changes]).toEqual([['oldvg-data is in use, mounted at /var/lib/web'], []]);
  });

  it('is found by what the kernel knows of it, where no udev can be asked', async () => {
    const node = new RecordedNode();
    node.files = {
      '/sys/block/sdb/device/vpd_pg80': '\0\uFFFD\0\u0014      S64GNE0T700211',
      '/sys/block/sdb/device/wwid': 'naa.5000c500a1b2c3d4\n',
    };
    const { disks } = await lookAtDisks(node, [{ serial: 'S64GNE0T700211' }]);
    expect(disks).toMatchObject([{ path: '/dev/sdb' }]);
    expect((await lookAtDisks(node, [{ wwid: 'naa.5000c500a1b2c3d4' }])).disks).toHaveLength(1);
  });

  it('is not found by a serial that no disk has', async () => {
    const { disks, obstacles } = await lookAtDisks(new RecordedNode(), [{ serial: 'SER' }]);
    expect([disks, obstacles]).toEqual([[], ['no disk here has the serial SER']]);
  });
});
