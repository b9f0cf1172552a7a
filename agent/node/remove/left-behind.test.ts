import { describe, expect, it, vi } from 'vitest';
import { localVolume } from '../../../test/fakes/local-volume.ts';
import { MortalRack } from '../../../test/fakes/mortal/mortal-rack.ts';
import { withDeadWorker } from '../../../test/fakes/mortal/with-dead-worker.ts';
import { forgetStorage } from './forget-storage.ts';
import { leaveCluster } from './run-remove.ts';

/** All four workers run; node-1, node-2 and node-3 have the volume `orders`. */
async function withPools(): Promise<MortalRack> {
  const rack = await withDeadWorker();
  rack.machines.boot(rack.machine('node-1'));
  return rack;
}

describe('a machine that runs is not removed', () => {
  it('with a volume in a local pool, and not even emptied', async () => {
    const rack = await MortalRack.start();
    const steps: string[] = [];
    rack.kubernetes.objects.push(localVolume('orders', 'node-1'));
    expect(await rack.run(leaveCluster, 'node-1', (step) => void steps.push(step))).toBe('agent/data-left-behind');
    expect(steps).toEqual([]);
    rack.kubernetes.objects.pop();
    expect(await rack.run(leaveCluster, 'node-1')).toBe('done');
  });

  it('with a snapshot that nobody else has', async () => {
    const rack = await withPools();
    rack.kubernetes.linstor.snapshots.push({ name: 'friday', resource_name: 'orders', nodes: ['node-1'] });
    expect(await rack.run(leaveCluster, 'node-1')).toBe('agent/data-left-behind');
  });

  it('with copies that LINSTOR did not tell at first; the next run moves them', async () => {
    const rack = await withPools();
    const { volumes } = rack.kubernetes.linstor;
    vi.spyOn(volumes, 'view').mockReturnValueOnce([]);
    expect([await rack.run(leaveCluster, 'node-1'), rack.machine('node-1').wipes]).toEqual([
      'agent/data-left-behind',
      0,
    ]);
    expect(await rack.run(leaveCluster, 'node-1')).toBe('done');
    expect(volumes.copies.get('orders')).toEqual(['node-2', 'node-3', 'node-4']);
  });
});

it.each([
  ['only it has', { nodes: ['node-1'] }, 'agent/copies-needed'],
  ['another one has, too', { nodes: ['node-1', 'node-2'] }, 'done'],
  ['was deleted', { nodes: ['node-1'], flags: ['DELETE'] }, 'done'],
])('LINSTOR is to forget a dead machine with a snapshot that %s', async (_what, snapshot, end) => {
  const rack = await withDeadWorker();
  const { snapshots, pools } = rack.kubernetes.linstor;
  snapshots.push({ name: 'friday', resource_name: 'orders', ...snapshot });
  await rack.run(leaveCluster, 'node-1');
  expect(await rack.run((open, entry, { approval }) => forgetStorage(open, entry, approval), 'node-1')).toBe(end);
  expect(pools.nodes().includes('node-1')).toBe(end !== 'done');
});
