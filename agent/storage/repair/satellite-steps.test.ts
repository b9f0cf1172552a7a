import { expect, it } from 'vitest';
import type { Replica } from '../../../cluster/index.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { proposeRepairs } from './propose-repairs.ts';
import type { RepairDeps } from './repair-deps.ts';

const { signal } = new AbortController();
const past = { uncertain: false, confirmed: false };

/** LINSTOR shows the replica on n2 as Inconsistent until its satellite restarts. */
async function planFor(drbd: { readonly isUpToDate: boolean; readonly outOfSyncKiB: number }) {
  const restarted: string[] = [];
  const replica = (node: string, peer: string, diskState: string): Replica => ({
    resource: 'orders',
    node,
    flags: [],
    isDiskless: false,
    hasDrbd: true,
    minors: [],
    connections: { [peer]: 'Connected' },
    volumes: [{ number: 0, diskState, replication: { [peer]: 'Established' } }],
  });
  const read = async () => ({
    nodes: ['n1', 'n2'].map((name) => ({ name, connection: 'ONLINE', flags: [] })),
    pools: [],
    replicas: [
      replica('n1', 'n2', 'UpToDate'),
      replica('n2', 'n1', restarted.length > 0 ? 'UpToDate' : 'Inconsistent'),
    ],
  });
  const state = { role: 'Secondary', isClient: false, ...drbd };
  const peers = [{ name: 'peer', connection: 'Connected', isSource: false, ...state }];
  const deps = {
    read,
    clock: new VirtualClock(),
    agent: { listen: async () => ({ ends: [{ resource: 'orders', peers, ...state }], obstacles: [] }) },
    satellite: async (node: string) => ({ restart: async () => void restarted.push(node) }),
  } as unknown as RepairDeps;
  return { restarted, ...(await proposeRepairs(await read(), new Map(), deps, signal)) };
}

it('restarts the satellite that reports a replica as Inconsistent although DRBD is UpToDate', async () => {
  const { plan, restarted } = await planFor({ isUpToDate: true, outOfSyncKiB: 0 });
  expect(plan.map(({ id }) => id)).toEqual(['restart-satellite/orders/n2', 'whole/orders']);
  expect(await plan[0]?.check(past, signal)).toMatchObject({ kind: 'todo' });
  await plan[0]?.apply?.(undefined, signal);
  expect([restarted, await plan[0]?.check(past, signal)]).toEqual([['n2'], { kind: 'done' }]);
});

it.each([
  { isUpToDate: false, outOfSyncKiB: 0 },
  { isUpToDate: true, outOfSyncKiB: 4096 },
])('restarts no satellite while DRBD reports %j', async (drbd) => {
  expect((await planFor(drbd)).plan).toEqual([]);
});
