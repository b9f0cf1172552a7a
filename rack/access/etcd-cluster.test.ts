import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { Fault } from '../../core/fault.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { talosFailed } from '../../talos/wire/talos-faults.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import {
  deadMemberRemovalBlocker,
  type EtcdCluster,
  queryEtcdCluster,
  removalBlocker,
  type UseEtcdClient,
} from './etcd-cluster.ts';

const { signal } = new AbortController();
const names = ['cp-1', 'cp-2', 'cp-3'];
const entries = (some: readonly string[]) =>
  some.map(
    (name): MachineSpec => ({
      name,
      role: 'controlplane',
      address: `10.0.0.1${name.slice(-1)}`,
      disk: { serial: name },
    }),
  );

/** `cp-2` is member 2. An exclamation mark denotes a second member with the same name. */
const idOf = (name: string) => BigInt(name.replace(/\D/g, '')) + (name.includes('!') ? 100n : 0n);

interface Node {
  /** The member id that it reports. */
  readonly id?: bigint;
  /** Names in its member list. A question mark denotes a learner. */
  readonly sees?: readonly string[];
  readonly isSilent?: boolean;
  readonly leader?: bigint;
  readonly errors?: readonly string[];
  readonly alarm?: string;
  /** It has lost quorum, so calls that need quorum fail. */
  readonly isAlone?: boolean;
}
const unreachable = new Fault({
  code: 'talos/unreachable',
  kind: 'environment',
  exitCode: 1,
  title: '10.0.0.9 did not answer',
  state: '',
  remedy: '',
  places: [],
});
const clientsFor =
  (nodes: Readonly<Record<string, Node>>): UseEtcdClient =>
  async (entry, use) => {
    const {
      sees = names,
      isSilent,
      isAlone,
      leader = 1n,
      errors = [],
      alarm,
      id = idOf(entry.name),
    } = nodes[entry.name] ?? {};
    if (isSilent) throw unreachable;
    return use({
      etcdMembers: async () =>
        sees.map((name) => ({
          id: idOf(name),
          hostname: name.startsWith('+') ? '' : name.replace(/[?!]/g, ''),
          peerUrls: [`https://10.0.0.1${idOf(name)}:2380`],
          isLearner: name.endsWith('?'),
        })) as never,
      etcdStatus: async () => ({ memberId: id, ...(leader === 0n ? {} : { leader }), errors }) as never,
      etcdAlarms: async () => {
        if (isAlone) throw unreachable;
        return (alarm === undefined ? [] : [{ memberId: 1n, alarm }]) as never;
      },
    });
  };

describe('queryEtcdCluster', () => {
  it('reports no problems when all members respond, agree, vote and have a leader', async () => {
    const cluster = await queryEtcdCluster(entries(names), clientsFor({}), signal);
    expect(cluster.problems).toEqual([]);
    expect(cluster.members.map(({ hostname, isHealthy }) => [hostname, isHealthy])).toEqual(
      names.map((name) => [name, true]),
    );
  });

  it.each<[string, Record<string, Node>, RegExp]>([
    ['one is unreachable', { 'cp-2': { isSilent: true } }, /did not answer/],
    ['one has no leader', { 'cp-2': { leader: 0n } }, mentions('cp-2')],
    [
      'one reports an error',
      { 'cp-2': { errors: ['etcdserver: no space'] } },
      mentions('cp-2', 'etcdserver: no space'),
    ],
    ['one has an alarm', { 'cp-2': { alarm: 'NOSPACE' } }, mentions('cp-2', 'NOSPACE')],
    [
      'one is a learner',
      Object.fromEntries(names.map((name) => [name, { sees: ['cp-1', 'cp-2', 'cp-3?'] }])),
      mentions('cp-3'),
    ],
    ['the member lists differ', { 'cp-3': { sees: ['cp-1', 'cp-3'] } }, mentions('etcd')],
    [
      'an unknown member votes',
      Object.fromEntries(names.map((name) => [name, { sees: [...names, 'old-9'] }])),
      mentions('old-9'),
    ],
  ])('reports the problem when %s', async (_what, nodes, problem) => {
    const { problems } = await queryEtcdCluster(entries(names), clientsFor(nodes), signal);
    expect(problems.join('; ')).toMatch(problem);
  });

  it('ignores an unreachable control plane that is not a member', async () => {
    const nodes = Object.fromEntries(names.map((name) => [name, { sees: ['cp-1', 'cp-2'] }]));
    const { problems } = await queryEtcdCluster(
      entries(names),
      clientsFor({ ...nodes, 'cp-3': { isSilent: true } }),
      signal,
    );
    expect(problems).toEqual([]);
  });

  it('distinguishes a live member from a dead one with the same name by id', async () => {
    const sees = ['cp-1!', ...names];
    const nodes = Object.fromEntries(names.map((name) => [name, { sees }]));
    const { members, problems } = await queryEtcdCluster(entries(names), clientsFor(nodes), signal);
    expect(members.map(({ id, isHealthy }) => [id, isHealthy])).toEqual([
      [101n, false],
      [1n, true],
      [2n, true],
      [3n, true],
    ]);
    expect(problems).toEqual([mentioning('cp-1')]);
  });

  it('treats membership as uncertain when etcd names differ from machine names', async () => {
    const sees = ['talos-1', 'talos-2', 'talos-3'];
    const nodes = Object.fromEntries(names.map((name) => [name, { sees }]));
    const { doubts } = await queryEtcdCluster(entries(names), clientsFor(nodes), signal);
    expect(doubts[0]).toMatch(mentions('cp-1', 'talos-1'));
  });

  it('also queries a control plane that has joined since, and recognises it', async () => {
    const some = entries(['cp-1', 'cp-2']);
    const healthy = await queryEtcdCluster(some, clientsFor({}), signal, entries(names));
    expect(healthy.problems).toEqual([]);
    expect(healthy.members.every(({ isHealthy }) => isHealthy)).toBe(true);
    const unhealthy = await queryEtcdCluster(some, clientsFor({ 'cp-3': { isSilent: true } }), signal, entries(names));
    expect(unhealthy.problems).toEqual(['10.0.0.9 did not answer']);
  });

  it('identifies an unstarted, unnamed member by its address', async () => {
    const nodes = Object.fromEntries(names.map((name) => [name, { sees: ['cp-1', 'cp-2', '+3?'] }]));
    const { members, doubts } = await queryEtcdCluster(
      entries(names),
      clientsFor({ ...nodes, 'cp-3': { isSilent: true } }),
      signal,
    );
    expect(members[2]).toMatchObject({ hostname: 'cp-3', isHealthy: false });
    expect(doubts).toEqual([]);
  });

  it('reports an unknown learner as unnamed and blocks removals', async () => {
    const nodes = Object.fromEntries(names.map((name) => [name, { sees: [...names, '+9?'] }]));
    const found = await queryEtcdCluster(entries(names), clientsFor(nodes), signal);
    expect(found.problems).toHaveLength(2);
    expect(found.problems.join()).not.toMatch(/cp-\d/);
    expect(found.problems).toContain(removalBlocker(found, 3n));
  });

  it('takes the member list from a member without quorum and marks it unhealthy', async () => {
    const others = { 'cp-2': { isSilent: true }, 'cp-3': { isSilent: true } };
    const found = await queryEtcdCluster(entries(names), clientsFor({ 'cp-1': { isAlone: true }, ...others }), signal);
    expect(found.members.map(({ hostname, isHealthy }) => [hostname, isHealthy])).toEqual(
      names.map((name) => [name, false]),
    );
    expect(found.problems[0]).toMatch(mentions('cp-1', '10.0.0.9 did not answer'));
    expect(deadMemberRemovalBlocker(found, 2n)).toMatch(mentions(0, 3, 2));
  });

  it('reports lost quorum when a member only responds that it has no leader', async () => {
    const noLeader = talosFailed({ at: '10.99.0.11:50000', call: 'EtcdMemberList', reason: 'etcdserver: no leader' });
    const found = await queryEtcdCluster(entries(['cp-1']), () => Promise.reject(noLeader), signal);
    expect(found).toMatchObject({
      members: [],
      isLeaderless: true,
      problems: [mentioning('cp-1')],
    });
  });

  it('has no members when no control plane responds', async () => {
    const all = Object.fromEntries(names.map((name) => [name, { isSilent: true }]));
    expect(await queryEtcdCluster(entries(names), clientsFor(all), signal)).toMatchObject({ members: [] });
  });
});

const cluster = (...states: string[]): EtcdCluster => ({
  members: states.map((state, index) => ({
    id: BigInt(index + 1),
    hostname: `cp-${index + 1}`,
    isLearner: state === 'learner',
    isHealthy: state !== 'dead',
    isResponding: true,
  })),
  problems: [],
  doubts: [],
});

describe('removalBlocker', () => {
  it.each<[string, EtcdCluster, string, RegExp | undefined]>([
    ['a healthy one of three', cluster('up', 'up', 'up'), 'cp-3', undefined],
    ['the dead one of three', cluster('up', 'up', 'dead'), 'cp-3', undefined],
    ['a healthy one of three while another is dead', cluster('up', 'up', 'dead'), 'cp-1', mentions(2, 1)],
    ['a healthy one of five while one is dead', cluster('up', 'up', 'up', 'up', 'dead'), 'cp-1', undefined],
    ['a healthy one of five while two are dead', cluster('up', 'up', 'up', 'dead', 'dead'), 'cp-1', mentions(4, 2)],
    ['any member while quorum is lost', cluster('up', 'dead', 'dead'), 'cp-3', mentions(1, 3, 2)],
    ['the only one', cluster('up'), 'cp-1', /^\D+$/],
    ['one of two', cluster('up', 'up'), 'cp-2', undefined],
    ['the dead one of two', cluster('up', 'dead'), 'cp-2', mentions(1, 2, 2)],
    ['one while another is joining', cluster('up', 'up', 'learner'), 'cp-1', mentions('cp-3')],
    ['the joining one', cluster('up', 'up', 'learner'), 'cp-3', undefined],
  ])('evaluates removing %s', (_what, before, name, reason) => {
    const found = removalBlocker(before, idOf(name));
    if (reason === undefined) expect(found).toBeUndefined();
    else expect(found).toMatch(reason);
  });

  it('counts a dead member with the same name as a live one', () => {
    const double = { ...cluster('up', 'dead', 'up') };
    const members = double.members.map((member) => (member.id === 2n ? { ...member, hostname: 'cp-1' } : member));
    expect(removalBlocker({ ...double, members }, 3n)).toMatch(mentions(2, 1));
  });

  it('blocks all removals while membership is uncertain', () => {
    expect(removalBlocker({ ...cluster('up', 'up', 'up'), doubts: ['the member lists differ'] }, 1n)).toBe(
      'the member lists differ',
    );
  });

  it('never allows a removal that lacks quorum or would break it', () => {
    const states = fc.array(fc.constantFrom('up', 'dead', 'learner'), { minLength: 1, maxLength: 9 });
    const property = fc.property(states, fc.nat({ max: 8 }), (all, pick) => {
      const before = cluster(...all);
      const name = `cp-${(pick % all.length) + 1}`;
      if (removalBlocker(before, idOf(name)) !== undefined) return;
      const voters = before.members.filter(({ isLearner }) => !isLearner);
      const left = voters.filter(({ hostname }) => hostname !== name);
      const healthy = (some: typeof voters) => some.filter(({ isHealthy }) => isHealthy).length;
      expect(healthy(voters) * 2).toBeGreaterThan(voters.length);
      expect(healthy(left) * 2).toBeGreaterThan(left.length);
    });
    fc.assert(property);
  });
});

describe('deadMemberRemovalBlocker', () => {
  it.each<[string, EtcdCluster, string, RegExp | undefined]>([
    ['the dead one of three', cluster('up', 'up', 'dead'), 'cp-3', undefined],
    ['the dead one of five', cluster('up', 'up', 'up', 'up', 'dead'), 'cp-5', undefined],
    ['one of two dead ones of five', cluster('up', 'up', 'up', 'dead', 'dead'), 'cp-5', mentions('cp-4')],
    ['the dead one of two', cluster('up', 'dead'), 'cp-2', mentions(1, 2, 2)],
    ['the only one', cluster('dead'), 'cp-1', /^\D+$/],
    ['a dead one while another is joining', cluster('up', 'up', 'dead', 'learner'), 'cp-3', mentions('cp-4')],
  ])('evaluates removing %s', (_what, before, name, reason) => {
    const found = deadMemberRemovalBlocker(before, idOf(name));
    if (reason === undefined) expect(found).toBeUndefined();
    else expect(found).toMatch(reason);
  });

  it('allows removing the second member of the same dead machine', () => {
    const double = cluster('up', 'up', 'up', 'up', 'dead', 'dead');
    const members = double.members.map((member) => (member.id === 6n ? { ...member, hostname: 'cp-5' } : member));
    expect(deadMemberRemovalBlocker({ ...double, members }, 5n)).toBeUndefined();
  });

  it('never allows a removal while another member is unhealthy or reasonNotToRemove objects', () => {
    const states = fc.array(fc.constantFrom('up', 'dead', 'learner'), { minLength: 1, maxLength: 9 });
    const property = fc.property(states, fc.nat({ max: 8 }), (all, pick) => {
      const before = cluster(...all);
      const id = BigInt((pick % all.length) + 1);
      if (deadMemberRemovalBlocker(before, id) !== undefined) return;
      expect(removalBlocker(before, id)).toBeUndefined();
      expect(before.members.every((member) => member.id === id || member.isHealthy)).toBe(true);
    });
    fc.assert(property);
  });
});
