import { expect, it } from 'vitest';
import { InMemoryRack } from '../../../test/fakes/cluster/in-memory-rack.ts';
import { resetDeps } from './reset-deps.ts';
import { systemDiskId } from './reset-machine.ts';
import { resetPlan } from './reset-plan.ts';

it.each([
  ['after a backup if etcd is reachable', 0, [0]],
  ['without a backup if etcd is lost', 3, []],
])('a worker is wiped %s', async (_how, dead, wipesAtBackups) => {
  const rack = await InMemoryRack.start();
  for (const machine of rack.machines.all.slice(0, dead)) rack.machines.off(machine);
  const taken: number[] = [];
  const backup = {
    clock: rack.clock,
    newest: async () => (taken.length > 0 ? rack.clock.now().toISOString() : undefined),
    take: async () => taken.push(rack.machine('node-1').wipes),
  };
  await rack.run(async (open, entry) => {
    const approved = systemDiskId(rack.machines.observe(entry.address));
    await open.execute(
      resetPlan({ ...resetDeps(open, entry, { isKubeReachable: false, isRunning: true, approved }), backup }),
    );
    return undefined;
  }, 'node-1');
  expect([taken, rack.machine('node-1').wipes]).toEqual([wipesAtBackups, 1]);
});

it("a control plane leaves OVN's databases before etcd, and again after the wipe", async () => {
  const rack = await InMemoryRack.start();
  let ids: readonly string[] = [];
  await rack.run(async (open, entry) => {
    const deps = resetDeps(open, entry, { isKubeReachable: true, isRunning: true, approved: undefined });
    ids = resetPlan({ ...deps, hasOvn: true }).map(({ id }) => id);
    return undefined;
  }, 'cp-2');
  expect(ids.filter((id) => /^(leave|reset|forget)/.test(id))).toEqual([
    'leave-ovn/cp-2',
    'leave-etcd/cp-2',
    'reset/cp-2',
    'forget-ovn/cp-2',
  ]);
});
