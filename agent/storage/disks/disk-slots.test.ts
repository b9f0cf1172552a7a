import { expect, it } from 'vitest';
import type { Disk } from '../../../core/machines/machine.ts';
import { resolveDisk } from '../../../rack/machines/matching/resolve-disk.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { emptyDisk, StorageRack } from '../../../test/fakes/storage-rack.ts';
import { storageApply } from '../pools/run-storage-apply.ts';

it('reports the slot of a missing disk and uses its replacement once that is empty', async () => {
  const rack = new StorageRack({
    pools: [{ mirror: true, disks: [{ slot: 'bay-a1' }, { slot: 'bay-b2' }] }],
    nodes: 1,
  });
  expect(await rack.run(storageApply)).toBe('done');
  const disks = rack.disksOf('n1');
  disks.pop();
  expect(await rack.run(storageApply)).toMatch(mentions('agent/pool-not-arranged', 'bay-b2'));
  const next = emptyDisk('b2new');
  next.joinGroup('old');
  disks.push(next);
  expect(await rack.run(storageApply)).toMatch(mentions('agent/pool-not-arranged', '/dev/b2new'));
  next.erase();
  expect(await rack.run(storageApply)).toBe('done');
  expect(disks.map(({ group }) => group)).toEqual(['linstor_data', undefined, undefined, 'linstor_data']);
});

it.each([
  ['bay-2', 'one'],
  ['bay-1', 'none'],
  [undefined, 'none'],
])('keeps the install off data slot bay-1: a disk in %s gives %s', (slot, kind) => {
  const disk = { name: 'sda', serial: 'A', transport: 'sata', slot } as Disk;
  expect(resolveDisk({ transport: 'sata', except: [{ slot: 'bay-1' }] }, [disk]).kind).toBe(kind);
});
