import { describe, expect, it } from 'vitest';
import type { TalosObservation } from '../../../core/machines/machine.ts';
import type { StepHistory } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { EtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import type { EtcdMembership } from '../../../rack/access/etcd-state.ts';
import type { DiskId } from '../../../rack/machines/matching/resolve-disk.ts';
import { applyStep } from '../../../test/fakes/apply-step.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { leaveEtcd } from '../../etcd/member/leave-etcd.ts';
import { resetMachine } from './reset-machine.ts';

const entry: MachineSpec = { name: 'cp-3', role: 'controlplane', address: '10.0.0.13', disk: { serial: 'S3' } };
const { signal } = new AbortController();
const never: StepHistory = { uncertain: false, confirmed: false };
const history: StepHistory = {
  ...{ uncertain: true, confirmed: false },
  memory: { bootMark: 'b1', disk: 'serial serial-sda' },
};
const disk = (name: string, more: object = {}) => ({
  ...{ name, path: `/dev/${name}`, serial: `serial-${name}`, transport: 'sata', readOnly: false, contents: [] },
  ...more,
});
const disks = [disk('sda'), disk('sdb')];
const approvedDisk = 'serial serial-sda' as DiskId;
const running = {
  ...{ mode: 'configured', stage: 'running', bootMark: 'b1', systemDisk: 'sda', disks, leftovers: [] },
  image: { extensions: ['drbd'] },
};
const { systemDisk: _, ...wiped } = { ...running, mode: 'maintenance', stage: 'maintenance', bootMark: 'b2' };
const leftover = (name: string, label: string, mayHold = 'machine config') => ({
  ...{ disk: name, partition: `${name}5`, label, mayHold },
});

function step(first: object, approved: DiskId | undefined = approvedDisk) {
  let now = first as TalosObservation;
  const did: string[] = [];
  const { check, apply } = resetMachine({
    entry,
    after: [],
    approved,
    approvedOthers: [],
    readOthers: async () => [],
    find: async () => now,
    forget: async () => void did.push('forgotten'),
    reset: async () => void did.push('reset'),
  });
  return {
    check: (past: StepHistory) => check(past, signal),
    apply: () => apply!(first, signal),
    did,
    becomes: (next: object) => {
      now = next as TalosObservation;
    },
  };
}

describe('resetMachine', () => {
  it('records the boot ID, clears the install before wiping, and is done in maintenance mode with an empty disk', async () => {
    const { check, apply, did, becomes } = step(running);
    expect(await check(never)).toMatchObject({ kind: 'todo', memory: history.memory });
    await apply();
    expect(did).toEqual(['forgotten', 'reset']);
    becomes({ ...running, stage: 'resetting' });
    expect(await check(history)).toMatchObject({ kind: 'blocked' });
    becomes(wiped);
    expect(await check(history)).toEqual({ kind: 'done' });
  });

  it('resends the reset after a crash between the journal record and the call', async () => {
    expect(await step(running).check(history)).toMatchObject({ kind: 'todo', untouched: true });
  });

  it('does not automatically retry on a machine that booted from its disk again', async () => {
    await expect(step({ ...running, bootMark: 'b2' }).check(history)).rejects.toMatchObject({
      code: 'installer/reset-failed',
    });
  });

  it('does not reset a machine that rebooted since it was inspected', async () => {
    const { check, apply, did, becomes } = step(running);
    await check(never);
    becomes({ ...running, bootMark: 'b2' });
    await apply();
    expect(did).toEqual([]);
  });

  it.each<[string, object, RegExp]>([
    ['Talos is still on a disk', { systemDisk: 'sda' }, mentions('Talos', 'sda')],
    [
      'install partitions remain on the wiped disk',
      { leftovers: [leftover('sda', 'STATE')] },
      mentions('STATE', 'sda5'),
    ],
    ['the wiped disk is not probed yet', { disks: [disk('sda', { isUnprobed: true })] }, mentions('/dev/sda')],
    ['the wiped disk is missing', { disks: [disk('sdb')] }, mentions('serial-sda')],
    ['leftover partitions are not probed yet', { leftovers: undefined }, /^(?!.*sda)\w/],
  ])('waits while %s', async (_what, now, reason) => {
    expect(await step({ ...wiped, ...now }).check(history)).toMatchObject({
      kind: 'blocked',
      reason: expect.stringMatching(reason) as string,
    });
  });

  it('checks only the wiped disk, or all disks if it was not recorded', async () => {
    const onOther = { ...wiped, leftovers: [leftover('sdb', 'EPHEMERAL')] };
    expect(await step(onOther).check(history)).toEqual({ kind: 'done' });
    expect(await step(onOther).check(never)).toMatchObject({ kind: 'blocked' });
    const users = { ...wiped, leftovers: [leftover('sdb', 'u-data', 'user data')] };
    expect(await step(users).check(never)).toEqual({ kind: 'done' });
  });

  it('wipes only the approved disk, even if the system disk changes at the last moment', async () => {
    const changed = { code: 'installer/system-disk-changed' };
    const other = { ...running, systemDisk: 'sdb' };
    await expect(step(other).check(never)).rejects.toMatchObject(changed);
    const { check, apply, did, becomes } = step(running);
    await check(never);
    becomes(other);
    await expect(apply()).rejects.toMatchObject(changed);
    expect(did).toEqual([]);
  });

  it.each([
    ['on a disk', [disk('sda'), disk('sdb', { contents: [{ kind: 'drbd', on: 'sdb', user: 'drbd1000' }] })]],
    ['on a logical volume', [disk('sda'), disk('drbd1000')]],
  ])('does not reset a machine on which DRBD is in use %s', async (_where, using) => {
    const inUse = { code: 'installer/drbd-in-use', exitCode: 3 };
    await expect(step({ ...running, disks: using }).check(never)).rejects.toMatchObject(inUse);
    const { check, apply, did, becomes } = step(running);
    await check(never);
    becomes({ ...running, disks: using });
    await expect(apply()).rejects.toMatchObject(inUse);
    expect(did).toEqual([]);
  });

  it('waits while DRBD usage of a disk is unknown, unless Talos has no DRBD', async () => {
    const unread = { ...running, disks: [disk('sda'), disk('sdb', { isUnprobed: true })] };
    expect(await step(unread).check(never)).toMatchObject({ kind: 'blocked' });
    expect(await step({ ...unread, image: { extensions: [] } }).check(never)).toMatchObject({ kind: 'todo' });
  });
});

const members = (...states: string[]): EtcdCluster => ({
  members: states.map((state, index) => ({
    id: BigInt(index + 1),
    hostname: `cp-${index + 1}`,
    isLearner: false,
    isHealthy: state === 'up',
    isResponding: state === 'up',
  })),
  problems: states.includes('dead') ? ['one is dead'] : [],
  doubts: [],
});

const isMember3: EtcdMembership = { kind: 'member', id: 3n };
const isNone: EtcdMembership = { kind: 'none' };
const isUnclear: EtcdMembership = { kind: 'unclear', reason: 'no answer' };

describe('leaveEtcd', () => {
  const leaving = (
    cluster: EtcdCluster,
    own: EtcdMembership = isMember3,
    role: MachineSpec['role'] = 'controlplane',
  ) => {
    const left: bigint[] = [];
    const options = {
      entry: { ...entry, role },
      after: [],
      own: async () => own,
      queryEtcd: async () => cluster,
      leave: async ({ id }: { id: bigint }) => void left.push(id),
    };
    const leave = leaveEtcd(options);
    return { check: leave.check, apply: () => applyStep(leave), left };
  };
  const named = (cluster: EtcdCluster, id: bigint, hostname: string, more: Partial<EtcdCluster> = {}): EtcdCluster => ({
    ...cluster,
    members: cluster.members.map((one) => (one.id === id ? { ...one, hostname } : one)),
    ...more,
  });
  const remembers: StepHistory = { uncertain: true, confirmed: false, memory: { member: '3' } };
  const danger = { code: 'installer/quorum-in-danger', exitCode: 3 };

  it('is done for a non-member, and removes a member by ID while quorum holds without it', async () => {
    expect(await leaving(members('up', 'up'), isNone).check(never, signal)).toEqual({ kind: 'done' });
    const { check, apply, left } = leaving(members('up', 'up', 'up'));
    expect(await check(never, signal)).toMatchObject({ kind: 'todo', memory: { member: '3' } });
    await apply();
    expect(left).toEqual([3n]);
  });

  it('identifies the member by the ID that the machine reports, whatever its name', async () => {
    const cluster = named(members('up', 'up', 'up'), 3n, 'talos-a1');
    expect(await leaving(cluster).check(never, signal)).toMatchObject({ kind: 'todo' });
    const doubts = ['talos-a1 is no control plane of the rack file'];
    await expect(leaving({ ...cluster, doubts }).check(never, signal)).rejects.toMatchObject(danger);
  });

  it('is not done while the recorded member ID is listed, even if the name is not', async () => {
    const cluster = named(members('up', 'up', 'up'), 3n, 'talos-a1');
    expect(await leaving(cluster, isUnclear).check(remembers, signal)).toMatchObject({ kind: 'todo' });
    expect(await leaving(members('up', 'up'), isUnclear).check(remembers, signal)).toEqual({ kind: 'done' });
  });

  it('removes a machine again that left, rebooted and rejoined under a new ID', async () => {
    const [one, two, left] = members('up', 'up', 'dead').members;
    const joined = { ...members(), members: [one!, two!, { ...left!, id: 4n, isLearner: true, isResponding: true }] };
    const running = leaving(joined, { kind: 'member', id: 4n });
    expect(await running.check(remembers, signal)).toMatchObject({ kind: 'todo', memory: { member: '4' } });
    // It has no name in etcd yet, is identified by its address, and is unreachable.
    const unreachable = {
      ...joined,
      members: joined.members.map((member) => ({ ...member, isResponding: member.id !== 4n })),
    };
    expect(await leaving(unreachable, isUnclear).check(remembers, signal)).toMatchObject({ memory: { member: '4' } });
  });

  it('also queries a machine that the rack file lists as a worker', async () => {
    const unreachable = members();
    expect(await leaving(unreachable, isNone, 'worker').check(never, signal)).toEqual({ kind: 'done' });
    expect(await leaving(members('up', 'up', 'up'), isMember3, 'worker').check(never, signal)).toMatchObject({
      kind: 'todo',
    });
    await expect(leaving(members('up', 'dead', 'up'), isMember3, 'worker').check(never, signal)).rejects.toMatchObject(
      danger,
    );
  });

  it("removes a dead member with the machine's name if the machine no longer runs etcd", async () => {
    const { check, apply, left } = leaving(members('up', 'up', 'dead'), isNone);
    expect(await check(never, signal)).toMatchObject({ kind: 'todo' });
    await apply();
    expect(left).toEqual([3n]);
  });

  it('does not assume that an unreachable machine has left while an unreachable member may be it', async () => {
    const cluster = named(members('up', 'up', 'up', 'dead'), 4n, 'talos-x');
    const others = { ...cluster, members: cluster.members.filter(({ id }) => id !== 3n) };
    expect(await leaving(others, isUnclear).check(never, signal)).toMatchObject({ kind: 'blocked' });
    expect(await leaving(members('up', 'up'), isUnclear).check(never, signal)).toEqual({ kind: 'done' });
  });

  it('refuses a machine whose etcd is unknown to the other members', async () => {
    await expect(leaving(members('up', 'up')).check(never, signal)).rejects.toMatchObject(danger);
  });

  it('refuses if quorum would be lost', async () => {
    const { check, apply, left } = leaving(members('up', 'dead', 'up'));
    await expect(check(never, signal)).rejects.toMatchObject(danger);
    await expect(apply()).rejects.toMatchObject(danger);
    expect(left).toEqual([]);
  });

  it('does not treat unreachable members as an empty member list', async () => {
    await expect(leaving(members()).check(never, signal)).rejects.toMatchObject({ code: 'installer/etcd-silent' });
  });
});
