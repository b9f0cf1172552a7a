import { describe, expect, it, vi } from 'vitest';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { withDeadWorker } from '../../../test/fakes/cluster/with-dead-worker.ts';
import { localVolume } from '../../../test/fakes/local-volume.ts';
import { removeFromLinstor } from './remove-from-linstor.ts';
import { leaveCluster } from './run-remove.ts';

/** Four running workers. node-1, node-2 and node-3 hold the volume `orders`. */
async function withPools(): Promise<InMemoryRack> {
  const rack = await withDeadWorker();
  rack.machines.boot(rack.machine('node-1'));
  return rack;
}

describe('a running machine is not removed', () => {
  it('or drained if it has a volume in a local pool', async () => {
    const rack = await InMemoryRack.start();
    const steps: string[] = [];
    rack.kubernetes.objects.push(localVolume('orders', 'node-1'));
    expect(await rack.run(leaveCluster, 'node-1', (step) => void steps.push(step))).toBe('agent/data-left-behind');
    expect(steps).toEqual([]);
    rack.kubernetes.objects.pop();
    expect(await rack.run(leaveCluster, 'node-1')).toBe('done');
  });

  it('if it has the only copy of a snapshot', async () => {
    const rack = await withPools();
    rack.kubernetes.linstor.snapshots.push({ name: 'friday', resource_name: 'orders', nodes: ['node-1'] });
    expect(await rack.run(leaveCluster, 'node-1')).toBe('agent/data-left-behind');
  });

  it('if LINSTOR reports its replicas late; the next run evacuates them', async () => {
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
  ['exists only there', { nodes: ['node-1'] }, 'agent/copies-needed'],
  ['also exists elsewhere', { nodes: ['node-1', 'node-2'] }, 'done'],
  ['was deleted', { nodes: ['node-1'], flags: ['DELETE'] }, 'done'],
])('removing a dead machine from LINSTOR with a snapshot that %s', async (_what, snapshot, end) => {
  const rack = await withDeadWorker();
  const { snapshots, pools } = rack.kubernetes.linstor;
  snapshots.push({ name: 'friday', resource_name: 'orders', ...snapshot });
  await rack.run(leaveCluster, 'node-1');
  expect(await rack.run((open, entry, { approval }) => removeFromLinstor(open, entry, approval), 'node-1')).toBe(end);
  expect(pools.nodes().includes('node-1')).toBe(end !== 'done');
});
