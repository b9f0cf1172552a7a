import { describe, expect, it } from 'vitest';
import type { StepHistory } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { type EtcdView } from '../../rack/access/etcd-state.ts';
import { applyStep } from '../../test/fakes/apply-step.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import { bootstrapEtcd, joinEtcd } from './bootstrap-etcd.ts';

const names = ['cp-1', 'cp-2', 'cp-3'];
const controlPlanes = names.map(
  (name): MachineSpec => ({
    name,
    role: 'controlplane',
    address: '10.0.0.1',
    disk: { serial: name },
  }),
);
const waiting: EtcdView = { kind: 'waiting' };
const unclear: EtcdView = { kind: 'unclear', reason: 'no answer' };
const member = (...hostnames: string[]): EtcdView => ({
  kind: 'member',
  members: hostnames.map((hostname) => ({ hostname: hostname.replace('?', ''), isLearner: hostname.endsWith('?') })),
});
const never: StepHistory = { uncertain: false, confirmed: false };
const { signal } = new AbortController();

function setUp(...views: EtcdView[]) {
  const told: string[] = [];
  const options = {
    controlPlanes,
    after: [],
    queryEtcd: async (entry: MachineSpec) => views[names.indexOf(entry.name)]!,
    bootstrap: async (entry: MachineSpec) => void told.push(entry.name),
  };
  return { bootstrap: bootstrapEtcd(options), join: joinEtcd(options), told };
}

describe('bootstrapEtcd', () => {
  it('chooses the first control plane when all are waiting, and records the choice', async () => {
    const { bootstrap, told } = setUp(waiting, waiting, waiting);
    expect(await bootstrap.check(never, signal)).toMatchObject({
      kind: 'todo',
      memory: { machine: 'cp-1' },
      untouched: true,
    });
    await applyStep(bootstrap);
    expect(told).toEqual(['cp-1']);
  });

  it('keeps the recorded machine, regardless of the current order in the rack file', async () => {
    const { bootstrap, told } = setUp(waiting, waiting, waiting);
    const past = { uncertain: true, confirmed: false, memory: { machine: 'cp-3' } };
    expect(await bootstrap.check(past, signal)).toMatchObject({ kind: 'todo', memory: { machine: 'cp-3' } });
    await applyStep(bootstrap, past);
    expect(told).toEqual(['cp-3']);
  });

  it.each([
    ['the first', [unclear, waiting, waiting]],
    ['another', [waiting, waiting, unclear]],
    ['the first, while another is a member', [unclear, member('cp-1', 'cp-2'), waiting]],
  ])('waits while the etcd state is unknown on %s', async (_what, views) => {
    expect(await setUp(...views).bootstrap.check(never, signal)).toMatchObject({ kind: 'blocked' });
  });

  it('does not repeat the bootstrap within one boot, which would abort the image pull', async () => {
    const told: EtcdView = {
      kind: 'waiting',
      isBootstrapping: true,
      says: 'pulls registry.k8s.io/etcd:v3.6.12 since 07:49:31Z',
    };
    const past = { uncertain: true, confirmed: false, memory: { machine: 'cp-1' } };
    expect(await setUp(told, waiting, waiting).bootstrap.check(past, signal)).toEqual({
      kind: 'blocked',
      reason: mentioning('cp-1', 'pulls registry.k8s.io/etcd:v3.6.12 since 07:49:31Z'),
    });
  });

  it('does not bootstrap a second cluster when another client has just bootstrapped one', async () => {
    const told: EtcdView = { kind: 'waiting', isBootstrapping: true };
    expect(await setUp(waiting, told, waiting).bootstrap.check(never, signal)).toEqual({
      kind: 'blocked',
      reason: mentioning('cp-2', 'cp-1'),
    });
  });

  it('is done when the chosen machine is a member', async () => {
    expect(await setUp(member('cp-1'), unclear, waiting).bootstrap.check(never, signal)).toEqual({ kind: 'done' });
  });

  it('waits for the recorded machine, and bootstraps no other, when others are already members', async () => {
    const past = { uncertain: true, confirmed: false, memory: { machine: 'cp-1' } };
    expect(await setUp(waiting, member('cp-1', 'cp-2'), waiting).bootstrap.check(past, signal)).toMatchObject({
      kind: 'blocked',
      reason: mentioning('cp-1', 'cp-2'),
    });
  });

  it('refuses to bootstrap another machine when the recorded one is no longer a control plane', async () => {
    const past = { uncertain: true, confirmed: false, memory: { machine: 'cp-9' } };
    await expect(setUp(waiting, waiting, waiting).bootstrap.check(past, signal)).rejects.toMatchObject({
      code: 'installer/bootstrap-machine-gone',
      exitCode: 3,
    });
  });

  it('is done for a running cluster, whatever happened to the bootstrap machine', async () => {
    const replaced = { uncertain: false, confirmed: true, memory: { machine: 'cp-9' } };
    const reset = { uncertain: false, confirmed: true, memory: { machine: 'cp-1' } };
    expect(await setUp(unclear, member('cp-2', 'cp-3'), waiting).bootstrap.check(replaced, signal)).toEqual({
      kind: 'done',
    });
    expect(await setUp(waiting, member('cp-2', 'cp-3'), waiting).bootstrap.check(reset, signal)).toEqual({
      kind: 'done',
    });
    expect(await setUp(unclear, waiting, waiting).bootstrap.check(replaced, signal)).toMatchObject({ kind: 'blocked' });
    await expect(setUp(waiting, waiting, waiting).bootstrap.check(replaced, signal)).rejects.toMatchObject({
      code: 'installer/bootstrap-machine-gone',
    });
  });

  it('refuses to bootstrap when another control plane already has a cluster', async () => {
    await expect(setUp(waiting, member('old-2'), waiting).bootstrap.check(never, signal)).rejects.toMatchObject({
      code: 'installer/etcd-elsewhere',
      exitCode: 3,
    });
  });
});

describe('joinEtcd', () => {
  it.each<[string, EtcdView[], RegExp]>([
    ['one has not joined', [member('cp-1'), waiting, waiting], mentions('cp-1', 'cp-1', 'cp-1, cp-2, cp-3')],
    ['one is a learner', [member('cp-1', 'cp-2?'), member('cp-1', 'cp-2?'), waiting], /^(?!.*cp-[13]).*cp-2/],
    ['a learner has not started', [member('cp-1', '?'), waiting, waiting], /^(?!.*cp-\d)\w/],
    [
      'members disagree',
      [member(...names), member('cp-1', 'cp-2'), member(...names)],
      mentions('cp-2', 'cp-1, cp-2', 'cp-1, cp-2, cp-3'),
    ],
    ['an unknown member votes', [member(...names, 'old-1'), member(...names), member(...names)], /old-1/],
  ])('waits while %s', async (_what, views, reason) => {
    expect(await setUp(...views).join.check(never, signal)).toMatchObject({
      kind: 'blocked',
      reason: expect.stringMatching(reason) as string,
    });
  });

  it('is done when every control plane lists all of them as voting members', async () => {
    const all = member(...names);
    expect(await setUp(all, all, all).join.check(never, signal)).toEqual({ kind: 'done' });
  });
});
