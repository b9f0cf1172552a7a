import { describe, expect, it, vi } from 'vitest';
import { readStorage } from '../../../cluster/index.ts';
import { seconds } from '../../../core/values/millis.ts';
import { emptyDisk, StorageRack } from '../../../test/fakes/storage-rack.ts';
import { storageWipe } from '../disks/run-storage-wipe.ts';
import { storageApply } from '../pools/run-storage-apply.ts';
import { type StorageRepair, storageRepair } from './run-storage-repair.ts';

const giveUp = (options: StorageRepair) => storageRepair({ ...options, giveUp: ['n3', 'data'] });

/** The replica of `orders` on n3 was detached after a disk error. */
async function afterError() {
  const rack = new StorageRack({ pools: [{ model: 'a' }] });
  await rack.run(storageApply);
  const { volumes } = rack.linstor;
  volumes.make('orders', 'data', ['n1', 'n2', 'n3']);
  volumes.withoutDisk.set('orders n3', 'detached');
  const states = async () => (await readStorage(rack.client))?.replicas.map((one) => one.volumes[0]?.diskState).join();
  return { rack, volumes, states };
}

describe('storage repair', () => {
  it('restores three UpToDate replicas after a disk failure and reports the missing one meanwhile', async () => {
    const { rack, states } = await afterError();
    rack.disksOf('n3').splice(0, 1, emptyDisk('a9'));
    expect(await rack.run(giveUp, 'n3')).toBe('done');
    expect(await rack.run(storageRepair)).toMatch(/^agent\/storage-not-mended.*2 of 3 replicas/);
    for (const job of [storageWipe, storageApply, storageRepair]) expect(await rack.run(job, 'n3')).toBe('done');
    expect([await states(), await rack.run(storageRepair)]).toEqual(['UpToDate,UpToDate,UpToDate', 'shown']);
  });

  it('reattaches a replica only once its pool has free space', async () => {
    const { rack, states } = await afterError();
    const { pools } = rack.linstor;
    const full = pools.view().map((pool) => ({ ...pool, free_capacity: 0 }));
    vi.spyOn(pools, 'view').mockReturnValueOnce(full);
    expect(await rack.run(storageRepair)).toContain('pool data on n3: less than 10%');
    expect(await states()).toContain('Diskless');
    expect([await rack.run(storageRepair), await states()]).toEqual(['done', 'UpToDate,UpToDate,UpToDate']);
  });

  it('does not remove a pool without confirmation or with the only replica of a volume', async () => {
    const { rack, volumes } = await afterError();
    expect(await rack.run(giveUp, 'lab')).toContain('installer/not-approved');
    volumes.make('scratch', 'data', ['n3']);
    expect(await rack.run(giveUp, 'n3')).toContain('scratch has its only replica in this pool');
    expect(volumes.withoutDisk.get('orders n3')).toBe('detached');
  });

  it('keeps a replica when another one fails 20 seconds after planning', async () => {
    const { rack, volumes } = await afterError();
    const [started, view] = [rack.clock.monotonic(), volumes.view.bind(volumes)];
    vi.spyOn(volumes, 'view').mockImplementation(() =>
      view((node) => node !== 'n1' || rack.clock.monotonic() - started < seconds(20)),
    );
    expect(await rack.run(giveUp, 'n3')).toContain('n1 has not reported its disk state');
    expect(volumes.uses('n3', 'data')).toBe(true);
  });
});
