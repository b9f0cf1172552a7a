import { describe, expect, it, vi } from 'vitest';
import { readStorage } from '../../../cluster/index.ts';
import { seconds } from '../../../core/values/millis.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { emptyDisk, StorageRack } from '../../../test/fakes/storage-rack.ts';
import { storageWipe } from '../disks/run-storage-wipe.ts';
import { storageApply } from '../pools/run-storage-apply.ts';
import { readStorageReport } from '../read-storage-report.ts';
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
    expect(await rack.run(storageRepair)).toMatch(mentions('agent/storage-not-mended', 2, 3));
    for (const job of [storageWipe, storageApply, storageRepair]) expect(await rack.run(job, 'n3')).toBe('done');
    expect([await states(), await rack.run(storageRepair)]).toEqual(['UpToDate,UpToDate,UpToDate', 'shown']);
  });

  it('waits for a disk removal that failed on the satellite, since LINSTOR refuses a second request', async () => {
    const { rack, volumes } = await afterError();
    volumes.failingSatellites.add('n3');
    expect(await rack.run(giveUp, 'n3')).toContain('kube/linstor-refused');
    expect(volumes.toggleDisk('orders', 'n3', 'REMOVE')).toContain('already requested');

    const view = volumes.view.bind(volumes);
    vi.spyOn(volumes, 'view').mockImplementation((isOnline) => {
      const isWaiting = rack.events.some(
        (one) => one.type === 'step.waiting' && one.reason.includes('linstor-satellite'),
      );
      if (isWaiting) volumes.reconnect('n3');
      return view(isOnline);
    });
    expect(await rack.run(giveUp, 'n3')).toBe('done');
  });

  it('reattaches a replica only once its pool has free space', async () => {
    const { rack, states } = await afterError();
    const { pools } = rack.linstor;
    const full = pools.view().map((pool) => ({ ...pool, free_capacity: 0 }));
    vi.spyOn(pools, 'view').mockReturnValueOnce(full);
    expect(await rack.run(storageRepair)).toMatch(mentions('agent/storage-not-mended', 'n3', '10%'));
    expect(await states()).toContain('Diskless');
    expect([await rack.run(storageRepair), await states()]).toEqual(['done', 'UpToDate,UpToDate,UpToDate']);
  });

  it('does not remove a pool without confirmation or with the only replica of a volume', async () => {
    const { rack, volumes } = await afterError();
    expect(await rack.run(giveUp, 'lab')).toContain('installer/not-approved');
    volumes.make('scratch', 'data', ['n3']);
    expect(await rack.run(giveUp, 'n3')).toMatch(mentions('agent/repair-refused', 'scratch'));
    expect(volumes.withoutDisk.get('orders n3')).toBe('detached');
  });

  it('keeps a replica when another one fails 20 seconds after planning', async () => {
    const { rack, volumes } = await afterError();
    const [started, view] = [rack.clock.monotonic(), volumes.view.bind(volumes)];
    vi.spyOn(volumes, 'view').mockImplementation(() =>
      view((node) => node !== 'n1' || rack.clock.monotonic() - started < seconds(20)),
    );
    expect(await rack.run(giveUp, 'n3')).toMatch(mentions('agent/repair-refused', 'orders', 'n1'));
    expect(volumes.uses('n3', 'data')).toBe(true);
  });
});

describe('a volume that LINSTOR left Primary on n2', () => {
  async function leftPrimary({ attachedTo = 'n1', accessMode = 'ReadWriteOnce' } = {}) {
    const { rack, volumes } = await afterError();
    volumes.withoutDisk.clear();
    volumes.primaries.add('orders n2');
    await rack.client.apply({
      apiVersion: 'v1',
      kind: 'PersistentVolume',
      metadata: { name: 'pv-1' },
      spec: { accessModes: [accessMode], csi: { driver: 'linstor.csi.linbit.com', volumeHandle: 'orders' } },
    });
    await rack.client.apply({
      apiVersion: 'storage.k8s.io/v1',
      kind: 'VolumeAttachment',
      metadata: { name: 'csi-1' },
      spec: { nodeName: attachedTo, source: { persistentVolumeName: 'pv-1' } },
    });
    const labels = { 'app.kubernetes.io/component': 'linstor-satellite' };
    rack.client.podsOn = async (node) => [{ apiVersion: 'v1', kind: 'Pod', metadata: { name: `on-${node}`, labels } }];
    const commands: string[] = [];
    rack.client.exec = async ({ pod, words }) => {
      commands.push(`${pod}: ${words.join(' ')}`);
      volumes.primaries.clear();
      return '';
    };
    const troubles = async () => {
      const lines = await readStorageReport('lab', (use) => use(rack.client));
      return [...new Set(lines.flatMap((line) => line.troubles))];
    };
    return { rack, volumes, commands, troubles };
  }

  it('is reported, and demoted by storage repair', async () => {
    const { rack, commands, troubles } = await leftPrimary();
    expect(await troubles()).toEqual([expect.stringContaining('n2')]);
    expect(await rack.run(storageRepair)).toBe('done');
    expect([commands, await troubles()]).toEqual([['on-n2: drbdsetup secondary orders'], []]);
  });

  it.each([{ attachedTo: 'n2' }, { accessMode: 'ReadWriteMany' }])('is left alone with %j', async (options) => {
    const { rack, commands, troubles } = await leftPrimary(options);
    expect([await troubles(), await rack.run(storageRepair), commands]).toEqual([[], 'shown', []]);
  });

  it('is not reported if its pod released it between the reads', async () => {
    const { volumes, troubles } = await leftPrimary();
    const view = volumes.view.bind(volumes);
    vi.spyOn(volumes, 'view').mockImplementationOnce((isOnline) => {
      const before = view(isOnline);
      volumes.primaries.clear();
      return before;
    });
    expect(await troubles()).toEqual([]);
  });
});
