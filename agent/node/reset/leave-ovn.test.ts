import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../cluster/index.ts';
import { rackWith } from '../../../test/catalog/rack-with.ts';
import { leaveOvn, ovnQuorumGate, runsOvn } from './leave-ovn.ts';

const { signal } = new AbortController();
const node = { name: 'n-1', address: '10.0.0.1' };
const addresses = new Map([
  ['a001', '10.0.0.1'],
  ['a002', '10.0.0.12'],
  ['a003', '10.0.0.13'],
]);

/** Three OVN servers that print `cluster/status` as ovsdb-server does. Those in `down` do not respond. */
function setUp(down: readonly string[] = []) {
  const members = new Map(['OVN_Northbound', 'OVN_Southbound'].map((name) => [name, new Set(addresses.keys())]));
  const client: Partial<KubeClient> = {
    list: async () =>
      [...addresses.keys()].map((name, at) => ({
        apiVersion: 'v1',
        kind: 'Pod',
        metadata: { name, labels: { app: 'ovn-central' } },
        spec: { nodeName: `n-${at + 1}` },
      })),
    async exec({ pod, words: [, , , command, database = '', id = ''] }) {
      if (down.includes(pod)) throw new Error('no route to host');
      if (command === 'cluster/kick')
        return members.get(database)!.delete(id) ? 'started removal\n' : 'unknown server\n';
      return [
        `Server ID: ${pod} (${pod}7c1e-0000-4000-8000-000000000000)`,
        'Status: cluster member',
        'Role: follower',
        'Leader: a001',
        'Servers:',
        ...[...members.get(database)!].map(
          (one) => `    ${one} (${one} at ssl:[${addresses.get(one)}]:6643) last msg 17 ms ago`,
        ),
      ].join('\n');
    },
  };
  const kube = <T>(use: (client: KubeClient) => Promise<T>) => use(client as KubeClient);
  const step = leaveOvn(node, kube, []);
  return {
    members,
    check: async () => (await step.check({ uncertain: false, confirmed: false }, signal)).kind,
    apply: () => step.apply!(undefined, signal),
    gate: async () => (await ovnQuorumGate(node, kube).check(undefined, signal)).kind,
  };
}

describe('leaveOvn', () => {
  it.each([[[]], [['a001']]])('removes only the member at the address of the node, with %j down', async (down) => {
    const { members, check, apply, gate } = setUp(down);
    expect([await gate(), await check()]).toEqual(['pass', 'todo']);
    await apply();
    expect([...members.values()].map((ids) => [...ids].join())).toEqual(['a002,a003', 'a002,a003']);
    expect(await check()).toBe('done');
  });

  it('waits while another member is down', async () => {
    expect(await setUp(['a002']).gate()).toBe('wait');
  });

  it('is not done while no other server responds', async () => {
    const { check, gate } = setUp(['a002', 'a003']);
    expect([await gate(), await check()]).toEqual(['wait', 'blocked']);
  });

  it('applies only to control planes of a rack with Kube-OVN', () => {
    const [plain, chained] = [rackWith({}, 4), rackWith({ with: ['kube-ovn'] }, 4)];
    expect(chained.machines.map((one) => runsOvn(one, chained))).toEqual([true, true, true, false]);
    expect(plain.machines.some((one) => runsOvn(one, plain))).toBe(false);
  });
});
