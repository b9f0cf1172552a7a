import { describe, expect, it, vi } from 'vitest';
import { readPaths, readStorage } from '../../../cluster/index.ts';
import { mentioning, mentions } from '../../../test/fakes/mentions.ts';
import { emptyDisk, StorageRack } from '../../../test/fakes/storage-rack.ts';
import { storageWipe } from '../disks/run-storage-wipe.ts';
import { createInitialPools, storageApply } from './run-storage-apply.ts';

const [a, b] = [{ model: 'a' }, { model: 'b' }];
const groupsOn = (rack: StorageRack) => rack.disksOf('n1').map(({ group, layout }) => group ?? layout.zpool);
const eventsJson = (rack: StorageRack) => JSON.stringify(rack.events);

describe.each(['linstor', 'local'])('storage apply with driver %s', (driver) => {
  const storage = { driver };

  it.each([
    ['lvm-thin', false],
    ['lvm-thin', true],
    ['lvm', false],
    ['zfs', false],
    ['zfs', true],
  ])(
    'creates a %s pool (mirror: %s) next to another, tests a volume in each, and is idempotent',
    async (kind, mirror) => {
      const rack = new StorageRack({ storage, pools: [a, { name: 'fast', kind, mirror, disks: b }] });
      expect([await rack.run(storageApply), await rack.run(storageApply)]).toEqual(['done', 'shown']);
      expect(groupsOn(rack)).toEqual(['data', 'data', 'fast', 'fast'].map((name) => `${driver}_${name}`));
      expect(rack.disksOf('n3').at(-1)?.layout.isMirror ?? false).toBe(mirror);
      const done = rack.events.flatMap((event) => (event.type === 'step.done' ? [event.step] : []));
      expect(done).toEqual(expect.arrayContaining(['volume/read', 'volume/read/fast']));
      expect(eventsJson(rack)).not.toContain('plan.doubted');
    },
  );

  it.each([
    ['a disk matches two pools', [a, { name: 'fast', disks: { serial: 'a2' } }], ['/dev/a2', 'data', 'fast']],
    ['an LVM mirror could not be repaired', [{ mirror: true, disks: [a, b] }], ['LVM', 'data', 4]],
    ['a mirror lacks a disk', [{ kind: 'zfs', mirror: true, disks: [a, { serial: 'b1' }] }], ['data', 3]],
    ['a mirror has unequal disks', [{ mirror: true, disks: [{ serial: 'a1' }, { serial: 'c1' }] }], ['data']],
    ['ZFS would overwrite data', [{ kind: 'zfs', disks: [a, { serial: 'd1' }] }], ['/dev/d1', 'xfs']],
  ])('writes no disk when %s', async (_what, pools, values) => {
    const rack = new StorageRack({ storage, pools, nodes: 1 });
    rack
      .disksOf('n1')
      .push(
        emptyDisk('c1', 10n ** 13n),
        Object.assign(emptyDisk('d1'), { signatures: [{ partition: 0, name: 'xfs' }] }),
      );
    expect(await rack.run(storageApply)).toMatch(mentions('agent/disks-not-free', 'n1', ...values));
    expect(groupsOn(rack).join('')).toBe('');
  });

  it.each([
    [{ kind: 'lvm' }, mentions('agent/disks-not-free', 'lvm')],
    [{ mirror: true }, /^agent\/(pool-not-arranged|disks-not-free).*(linstor|local)_data/],
  ])('fails when the rack file specifies %o and the existing pool differs', async (other, why) => {
    const rack = new StorageRack({ storage, pools: [a] });
    await rack.run(storageApply);
    rack.rewrite({ storage, pools: [{ disks: a, ...other }] });
    expect(await rack.run(storageApply)).toMatch(why);
  });

  it('extends a thin pool onto a disk that was added earlier', async () => {
    const rack = new StorageRack({ storage, pools: [a] });
    await rack.run(storageApply);
    const added = rack.disksOf('n1')[1]!;
    added.isUnused = true;
    expect([await rack.run(storageApply), await rack.run(storageApply)]).toEqual(['done', 'shown']);
    expect(rack.events).toContainEqual(
      expect.objectContaining({ type: 'step.started', machine: 'n1', title: mentioning('data', 'n1') }),
    );
    expect(added.isUnused).toBe(false);
  });

  it('adds no disk to an existing pool during an install', async () => {
    const rack = new StorageRack({ storage, pools: [a] });
    expect(await rack.run(createInitialPools)).toBe('done');
    const before = groupsOn(rack);
    rack.rewrite({ storage, pools: [{ disks: [a, b] }] });
    expect(await rack.run(createInitialPools)).toBe('shown');
    expect(groupsOn(rack)).toEqual(before);
    expect(await rack.run(storageApply)).toBe('done');
    expect(groupsOn(rack)).not.toEqual(before);
  });

  it('adds a pair of disks to a ZFS mirror', async () => {
    const pool = { kind: 'zfs', mirror: true };
    const rack = new StorageRack({ storage, pools: [{ ...pool, disks: a }] });
    await rack.run(storageApply);
    rack.rewrite({ storage, pools: [{ ...pool, disks: [a, { model: 'b' }] }] });
    expect(await rack.run(storageApply)).toBe('done');
    expect(new Set(groupsOn(rack))).toEqual(new Set([`${driver}_data`]));
  });

  it.each(['lvm-thin', 'zfs'])(
    'wipes leftover disks next to a %s pool but never the disks of the pool',
    async (kind) => {
      const rack = new StorageRack({ storage, pools: [{ kind, disks: a }] });
      await rack.run(storageApply);
      rack.disksOf('n1')[2]?.joinGroup('old');
      rack.rewrite({
        storage,
        pools: [
          { kind, disks: { serial: 'b2' } },
          { name: 'fast', disks: [a, { serial: 'b1' }] },
        ],
      });
      expect(await rack.run(storageWipe, 'lab')).toBe('done');
      expect(groupsOn(rack)).toEqual([`${driver}_data`, `${driver}_data`, undefined, undefined]);
    },
  );
});

describe('storage apply', () => {
  it('registers a mirror from an earlier run in LINSTOR unless it also uses other disks', async () => {
    const rack = new StorageRack({ pools: [{ mirror: true, disks: a }], nodes: 1 });
    vi.spyOn(rack.linstor.pools, 'adopt').mockReturnValueOnce({ status: 500, answer: [] });
    expect(await rack.run(storageApply)).toContain('kube/linstor-refused');
    rack.disksOf('n1')[2]?.joinGroup('linstor_data');
    expect(await rack.run(storageApply)).toMatch(mentions('agent/disks-not-free', 'data', 'LINSTOR'));
    rack.disksOf('n1')[2]?.erase();
    expect(await rack.run(storageApply)).toBe('done');
    expect((await readStorage(rack.client))?.pools).toMatchObject([{ group: 'linstor_data', totalBytes: 10 ** 12 }]);
  });

  it('sets replication paths, except between nodes that already share a volume', async () => {
    const rack = new StorageRack({ pools: [a], storage: { network: '10.40.0.0/24' } });
    rack.linstor.volumes.make('orders', 'data', ['n1', 'n2']);
    expect([await rack.run(storageApply), await rack.run(storageApply)]).toEqual(['done', 'shown']);
    const { addresses, hasPath } = await readPaths(rack.client);
    expect(addresses.get('n2')).toBe('10.40.0.12');
    expect([hasPath('n1', 'n2'), hasPath('n3', 'n1'), hasPath('n2', 'n3')]).toEqual([false, true, true]);
    expect(rack.events).toContainEqual({ type: 'plan.doubted', reason: mentioning('10.40.0.0/24', 'n1', 'n2') });
  });

  it('creates no pool on machines outside the replication network', async () => {
    const rack = new StorageRack({ pools: [a], storage: { network: '10.50.0.0/24' } });
    expect(await rack.run(storageApply)).toMatch(mentions('agent/no-replication-address', '10.50.0.0/24'));
    expect(rack.linstor.pools.nodes()).toEqual([]);
  });
});
