import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import { minutes } from '../../../core/values/millis.ts';
import { healthySpec } from '../../../installer/preflight/testing/healthy-rack.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { talosUnreachable } from '../../../talos/index.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { confirmLeaderless } from './confirm-leaderless.ts';
import { leaderlessGate } from './restore-deps.ts';
import { restoreEtcd } from './restore-etcd.ts';
import { restorePlan } from './restore-plan.ts';
import { type EtcdData, wipeEtcdStep } from './wipe-etcd-step.ts';

const [cp1, cp2, cp3] = healthySpec.machines as readonly [never, never, never];
const { signal } = new AbortController();
const never = { uncertain: false, confirmed: false };
const fail = () => Promise.reject(new Error('unexpected call'));

describe('restorePlan', () => {
  it('fences dead machines, wipes the bootstrap machine last, and lets the others join it', () => {
    const plan = restorePlan({
      living: [cp1, cp3],
      dead: [
        {
          silence: {
            isKubernetesDown: true,
            ...{ name: 'cp-2', addresses: () => [], isIt: () => true },
            ...{ inspect: fail, kube: fail, clock: new VirtualClock() },
          },
          removed: { isNoted: () => false, note: fail },
        },
      ],
      gates: [],
      compared: [],
      workerRestarts: [],
      empty: { find: fail, dataOf: fail, wipe: fail },
      restore: { queryEtcd: fail, begin: fail },
      etcdCluster: fail,
      kube: fail,
    });
    expect(plan.map(({ id, after }) => [id, ...after].join(' < '))).toEqual([
      'silent/cp-2',
      'quarantine/cp-2 < silent/cp-2',
      'empty-etcd/cp-3 < quarantine/cp-2',
      'empty-etcd/cp-1 < quarantine/cp-2 < empty-etcd/cp-3',
      'restore-etcd < empty-etcd/cp-1',
      'hold-controllers < restore-etcd',
      'join-etcd/cp-3 < restore-etcd',
      'kubernetes-api < restore-etcd < join-etcd/cp-3',
      'release-controllers < hold-controllers < kubernetes-api',
    ]);
  });
});

describe('wipeEtcdStep', () => {
  const stepWith = (data: EtcdData) =>
    wipeEtcdStep({
      ...{ entry: cp2, after: [], gates: [], wipe: fail },
      find: async () => ({ stage: 'running' }) as TalosObservation,
      dataOf: async () => data,
    });

  it.each<[EtcdData, string]>([
    ['some', 'todo'],
    ['none', 'blocked'],
    [{ why: 'its files cannot be listed' }, 'blocked'],
    ['waits', 'done'],
  ])('with data %j is %s', async (data, kind) => {
    expect(await stepWith(data).check(never, signal)).toMatchObject({ kind });
  });

  it('never mistakes the new data for the old', async () => {
    expect(await stepWith('some').check({ uncertain: false, confirmed: true }, signal)).toEqual({ kind: 'done' });
  });
});

describe('restoreEtcd', () => {
  it("does not bootstrap a second machine while the first one's outcome is unknown", async () => {
    const step = restoreEtcd({ entry: cp1, after: [], queryEtcd: async () => ({ kind: 'waiting' }), begin: fail });
    const checkWith = (machine: string) =>
      step.check({ uncertain: true, confirmed: false, memory: { machine } }, signal);
    await expect(checkWith('cp-3')).rejects.toMatchObject({ code: 'agent/restore-begun-elsewhere', exitCode: 3 });
    expect(await checkWith('cp-1')).toMatchObject({ kind: 'todo', untouched: true });
  });
});

describe('confirmLeaderless', () => {
  it('waits three minutes, and aborts the restore if a member has a leader', async () => {
    const clock = new VirtualClock();
    const status: { leader?: bigint } = {};
    const rack = { cluster: { talos: async () => status } } as unknown as OpenRack;
    const step = confirmLeaderless(leaderlessGate(rack, [cp1]), clock);
    expect(await step.check(never, signal)).toMatchObject({ kind: 'blocked' });
    await clock.sleep(minutes(3));
    expect(await step.check(never, signal)).toEqual({ kind: 'done' });
    status.leader = 1n;
    await expect(step.check(never, signal)).rejects.toMatchObject({ code: 'agent/etcd-majority-back' });
  });
});

describe('leaderlessGate', () => {
  const timeout = talosUnreachable({ at: 'cp-1', call: 'EtcdStatus', reason: 'no answer' }, { isTimeout: true });
  const rackWith = (state: string) => {
    const client = { etcdStatus: () => Promise.reject(timeout), services: async () => [{ id: 'etcd', state }] };
    return { cluster: { talos: (_: unknown, use: (one: object) => unknown) => use(client) } } as unknown as OpenRack;
  };

  it.each([
    ['Running', 'wait'],
    ['Preparing', 'pass'],
  ])('after a timeout from an etcd that is %s: %s', async (state, kind) => {
    expect(await leaderlessGate(rackWith(state), [cp1]).check(undefined, signal)).toMatchObject({ kind });
  });
});
