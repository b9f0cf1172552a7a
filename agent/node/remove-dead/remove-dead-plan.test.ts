import { describe, expect, it } from 'vitest';
import { pass } from '../../../core/plan/gate.ts';
import { done } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import { healthySpec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { MachinePower, PowerState } from '../../../pxe/index.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { fenceBy } from './fence.ts';
import { removeDeadPlan } from './remove-dead-plan.ts';

const never = { uncertain: false, confirmed: false };
const { signal } = new AbortController();
const clusterOf = (...names: readonly string[]): EtcdCluster => ({
  members: names.map((name, at) => ({
    id: BigInt(at + 1),
    hostname: name.replace(/!/, ''),
    isLearner: false,
    isHealthy: !name.includes('!'),
    isResponding: !name.includes('!'),
  })),
  problems: [],
  doubts: [],
});

function planFor(name: string, cluster: EtcdCluster, switched?: PowerState, hasOvn = false) {
  const entry = healthySpec.machines.find((one) => one.name === name)!;
  const left: bigint[] = [];
  const kube = () => Promise.reject(new Error('unexpected Kubernetes call'));
  const step = { id: 'claim-cluster', title: '', after: [], timeout: minutes(1), check: async () => done };
  const reported: string[] = [];
  const power = { by: 'its switch', status: async () => switched, off: async (how: string) => void reported.push(how) };
  const plan = removeDeadPlan({
    entry,
    hasOvn,
    fence: switched && fenceBy(name, power as unknown as MachinePower, new VirtualClock()),
    silence: {
      addresses: () => [],
      isIt: () => true,
      isKubernetesDown: true,
      inspect: kube,
      kube,
      clock: new VirtualClock(),
    },
    backup: { newest: async () => undefined, take: async () => undefined, clock: new VirtualClock() },
    removed: { isNoted: () => false, note: async () => undefined },
    etcd: { queryEtcd: async () => cluster, leave: async ({ id }) => void left.push(id) },
    kube,
    claim: { step, gate: { id: 'cluster-claim', title: '', check: async () => pass } },
  });
  const leave = plan.find(({ id }) => id === `leave-etcd/${name}`)!;
  return { plan, told: reported, left, check: () => leave.check(never, signal), apply: () => applyStep(leave) };
}

describe('removeDeadPlan', () => {
  it('confirms unreachability, backs up and quarantines before removing from etcd, then Kubernetes', () => {
    const { plan } = planFor('cp-2', clusterOf('cp-1', 'cp-2!', 'cp-3'));
    expect(plan.map(({ id, after }) => [id, after])).toEqual([
      ['silent/cp-2', []],
      ['backup-etcd', ['silent/cp-2']],
      ['claim-cluster', []],
      ['quarantine/cp-2', ['backup-etcd', 'claim-cluster']],
      ['leave-etcd/cp-2', ['quarantine/cp-2']],
      ['delete-node/cp-2', ['leave-etcd/cp-2']],
    ]);
  });

  it("removes a control plane from OVN's databases last", () => {
    const { plan } = planFor('cp-2', clusterOf('cp-1', 'cp-2!', 'cp-3'), undefined, true);
    expect(plan.at(-1)).toMatchObject({ id: 'leave-ovn/cp-2', after: ['delete-node/cp-2'] });
  });

  it('fences a machine with power control, and removes nothing while it reports on', async () => {
    const cluster = clusterOf('cp-1', 'cp-2!', 'cp-3');
    const { plan, told: reported, apply, left } = planFor('cp-2', cluster, 'on');
    expect(plan.slice(0, 3).map(({ id, after }) => [id, after])).toEqual([
      ['silent/cp-2', []],
      ['switch-off/cp-2', ['silent/cp-2']],
      ['backup-etcd', ['switch-off/cp-2']],
    ]);
    await applyStep(plan[1]!);
    expect(reported).toEqual(['hard']);
    await expect(apply()).rejects.toMatchObject({ code: 'agent/on-again' });
    expect(left).toEqual([]);
    await planFor('cp-2', cluster, 'off').apply();
  });

  it('removes the member by ID while all others are healthy', async () => {
    const { check, apply, left } = planFor('cp-2', clusterOf('cp-1', 'cp-2!', 'cp-3'));
    expect(await check()).toMatchObject({ kind: 'todo', memory: { member: '2' } });
    await apply();
    expect(left).toEqual([2n]);
  });

  it('refuses while another member is unhealthy, even if quorum would hold', async () => {
    const { apply, left } = planFor('cp-2', clusterOf('cp-1', 'cp-2!', 'cp-3', 'cp-4', 'cp-5!'));
    await expect(apply()).rejects.toMatchObject({
      code: 'installer/quorum-in-danger',
      message: mentioning('cp-5'),
    });
    expect(left).toEqual([]);
  });

  it('does not power off an unreachable machine whose vote may be needed', async () => {
    const { plan, told: reported } = planFor('cp-2', clusterOf('cp-1', 'cp-2!', 'cp-3!'), 'on');
    await expect(applyStep(plan[1]!)).rejects.toMatchObject({ code: 'installer/quorum-in-danger' });
    expect(reported).toEqual([]);
  });

  it('removes no member for a worker, or for a member that has already left', async () => {
    const cluster = clusterOf('cp-1', 'cp-3');
    expect(await planFor('node-1', cluster).check()).toEqual({ kind: 'done' });
    expect(await planFor('cp-2', cluster).check()).toEqual({ kind: 'done' });
  });

  it('is blocked while an unreachable member may be this machine under another name', async () => {
    expect(await planFor('cp-2', clusterOf('cp-1', 'old-name!', 'cp-3')).check()).toMatchObject({ kind: 'blocked' });
  });
});
