import { describe, expect, it } from 'vitest';
import type { Plan } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import type { MachinePower } from '../../pxe/index.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import { outcomeOf } from '../../rack/run/run-outcome.ts';
import { type InMemoryCommand, InMemoryRack } from '../../test/fakes/cluster/in-memory-rack.ts';
import { memberDeps } from '../etcd/member/member-deps.ts';
import { stuckMemberPlan } from '../etcd/member/stuck-member-plan.ts';
import { fenceBy } from '../node/remove-dead/fence.ts';
import { vacateSlot } from '../node/replace/replace-machine.ts';
import { rebootPlan } from '../power/reboot/run-reboot.ts';
import { healthyCluster } from '../status/testing/healthy-cluster.ts';
import { configLost } from './cases/config-lost.ts';
import { restoreDeps } from './restore/restore-deps.ts';
import { restorePlan } from './restore/restore-plan.ts';

const offSwitch = { by: 'its switch', status: async () => 'off' } as unknown as MachinePower;

async function gatesOf(planOf: (rack: OpenRack, entry: MachineSpec) => Plan) {
  const gates: Record<string, readonly string[] | undefined> = {};
  await (await InMemoryRack.start()).run(async (rack, entry) => {
    for (const step of planOf(rack, entry)) gates[step.id] = step.gates?.map(({ id }) => id);
    return undefined;
  }, 'cp-1');
  return gates;
}

describe('an irreversible step', () => {
  it('in a restore is gated by the fence, a verified backup and a leaderless etcd', async () => {
    const gates = await gatesOf((rack, entry) => {
      const dead = [{ entry: { ...entry, name: 'cp-2' }, fence: fenceBy('cp-2', offSwitch, rack.ports.clock) }];
      return restorePlan(restoreDeps(rack, { living: [entry], dead, backup: '', identities: [] }));
    });
    const grave = ['fenced', 'backup-whole', 'etcd-leaderless'];
    expect(gates).toMatchObject({
      'empty-etcd/cp-1': grave,
      'restore-etcd': grave,
      'release-controllers': ['volumes-compared', 'flux-compared'],
    });
  });

  it('in a reboot that wipes etcd data is gated by volumes, quorum and membership', async () => {
    const gates = await gatesOf((rack, entry) => rebootPlan(rack, entry, { wipesEtcdData: true }));
    expect(gates['reboot/cp-1']).toEqual(expect.arrayContaining(['drbd', 'etcd-majority', 'no-member']));
  });

  it("needs the typed name if the rack file's power control belongs to the replacement", async () => {
    const rack = await InMemoryRack.start();
    rack.machines.off(rack.machine('cp-2'));
    rack.assignSpare('cp-2');
    rack.power = offSwitch;
    const unnamed: InMemoryCommand = (open, entry, { approval }) =>
      vacateSlot(open, entry, { approval: { ...approval, confirm: [] } });
    expect(await rack.run(unnamed, 'cp-2')).toBe('installer/not-approved');
  });
});

describe('an etcd member is kept', () => {
  it.each([
    ['if it looked stuck but votes again', [], 'agent/member-votes-again'],
    ['if it is stuck while another member is down', ['cp-2', 'cp-3'], 'installer/quorum-in-danger'],
  ])('%s', async (_which, away, fault) => {
    const rack = await InMemoryRack.start({ controlPlanes: 5 });
    for (const name of away) rack.machines.off(rack.machine(name));
    const seat = { name: 'cp-2', id: rack.machine('cp-2').member!.id };
    const outcome = await rack.run(
      async (open) => outcomeOf(await open.execute(stuckMemberPlan(seat, memberDeps(open)))),
      'cp-2',
    );
    expect([outcome, rack.machines.etcd.members.size]).toEqual([fault, 5]);
  });

  it('if its machine seemed to have lost its config but runs from its disk again', async () => {
    const rack = await InMemoryRack.start();
    const finding = { machine: 'cp-2', says: '', evidence: [] };
    const repair: InMemoryCommand = (open, _entry, options) =>
      configLost('controlplane').recover(
        open,
        finding,
        { ...options, overrides: [], offlineBecause: undefined },
        healthyCluster,
      );
    expect([await rack.run(repair, 'cp-2'), rack.machines.etcd.members.size]).toEqual(['core/step-timeout', 3]);
  });
});
