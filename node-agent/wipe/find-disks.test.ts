import { expect, it } from 'vitest';
import type { BlockDevice } from '../reading/block-device.ts';
import { findDisks } from './find-disks.ts';

const find = (serial: string, ...serials: string[]) =>
  findDisks(
    [{ serial }],
    serials.map((own, index) => ({ path: `/dev/${index}`, serial: own }) as BlockDevice),
  ).found.map(({ disk }) => disk.path);

it('finds an ATA disk by the long serial that Talos reports', () => {
  expect(find('QEMU_HARDDISK_QM00001', 'QM00002', 'QM00001', '00001')).toEqual(['/dev/1']);
});

it('finds nothing when a long serial fits two disks', () => {
  expect(find('DISK_A_1', 'A_1', '1')).toEqual([]);
});

it('prefers the disk whose serial is equal', () => {
  expect(find('A_1', '1', 'A_1')).toEqual(['/dev/1']);
});
