import { describe, expect, it, vi } from 'vitest';
import { type InMemoryCommand, InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { withDeadWorker } from '../../../test/fakes/cluster/with-dead-worker.ts';
import { leaveCluster } from '../remove/run-remove.ts';
import { vacateSlot } from './replace-machine.ts';

const isKnown = ({ kubernetes }: InMemoryRack) => kubernetes.linstor.pools.nodes().includes('node-1');

async function withSuccessor(copies = 3) {
  const rack = await withDeadWorker({ copies });
  rack.assignSpare('node-1');
  return rack;
}

describe('the LINSTOR node of a replaced machine', () => {
  it('stays until there is a replacement, then is removed after a backup', async () => {
    const rack = await withDeadWorker();
    expect([await rack.run(vacateSlot, 'node-1'), isKnown(rack)]).toEqual(['done', true]);
    rack.assignSpare('node-1');
    const steps: string[] = [];
    await rack.run(vacateSlot, 'node-1', (step) => steps.push(step));
    expect([steps, isKnown(rack)]).toEqual([['backup-etcd', 'forget-storage/node-1'], false]);
  });

  it('is removed even if the controller is unavailable at first', async () => {
    const rack = await withSuccessor();
    vi.spyOn(rack.kubernetes.client, 'getFromService').mockRejectedValueOnce(new Error('no endpoints'));
    expect([await rack.run(vacateSlot, 'node-1'), isKnown(rack)]).toEqual(['done', false]);
  });

  it('blocks the replacement while it has an only replica, unless its disks are moved over', async () => {
    const rack = await withSuccessor(1);
    expect(await rack.run(vacateSlot, 'node-1')).toBe('agent/copies-needed');
    const kept = await rack.run(
      (open, entry, options) => vacateSlot(open, entry, { ...options, keepsStorage: true }),
      'node-1',
    );
    expect([kept, isKnown(rack)]).toEqual(['done', true]);
  });

  it("is left alone once the replacement's install has started", async () => {
    const rack = await withDeadWorker();
    await rack.run(vacateSlot, 'node-1');
    rack.assignSpare('node-1');
    await rack.journal.append({ type: 'step.started', step: 'install/node-1' });
    expect([await rack.run(vacateSlot, 'node-1'), isKnown(rack)]).toEqual(['done', true]);
  });
});

describe('a machine whose entry already describes its replacement', () => {
  it.each(['backup-etcd', 'quarantine/cp-2'])('stays an etcd member if it returns after %s', async (moment) => {
    const rack = await InMemoryRack.start();
    const old = rack.machine('cp-2');
    rack.machines.off(old);
    rack.assignSpare('cp-2');
    const outcome = await rack.run(vacateSlot, 'cp-2', (step) => {
      if (step === moment) rack.machines.boot(old);
    });
    expect([outcome === 'done', rack.machines.etcd.members.size]).toEqual([false, 3]);
  });

  it('is not treated as removed because the replacement is in maintenance mode', async () => {
    const rack = await InMemoryRack.start();
    rack.assignSpare('node-1');
    expect(await rack.run(leaveCluster, 'node-1')).toBe('installer/not-silent');
  });
});

describe('dead etcd members', () => {
  const overriding: InMemoryCommand = (open, entry, options) => {
    const gateOverrides = new Map([['others-well', 'lost in a fire']]);
    return vacateSlot({ ...open, options: { ...open.options, gateOverrides } }, entry, options);
  };
  async function without(...dead: readonly string[]) {
    const rack = await InMemoryRack.start({ controlPlanes: 5 });
    for (const name of dead) rack.machines.off(rack.machine(name));
    return rack;
  }

  it('are removed one at a time with an override if two of five are dead', async () => {
    const rack = await without('cp-2', 'cp-3');
    expect(await rack.run(vacateSlot, 'cp-2')).toBe('installer/quorum-in-danger');
    expect(rack.journal.entries.map(({ record }) => record.type)).not.toContain('machine.removed');
    expect([await rack.run(overriding, 'cp-2'), await rack.run(vacateSlot, 'cp-3')]).toEqual(['done', 'done']);
    expect([rack.machines.etcd.members.size, rack.machines.etcd.unsafeRemovals]).toEqual([3, 0]);
  });

  it('are not removed if three of five are dead, even with an override', async () => {
    const rack = await without('cp-2', 'cp-3', 'cp-4');
    expect([await rack.run(overriding, 'cp-2'), rack.machines.etcd.members.size]).toEqual([
      'installer/quorum-in-danger',
      5,
    ]);
  });
});
