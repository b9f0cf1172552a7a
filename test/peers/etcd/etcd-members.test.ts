import { mkdtemp, open, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeAll, describe, expect, it, vi } from 'vitest';
import { quorumBlocker } from '../../../agent/disruption/gates/etcd-quorum-gate.ts';
import { rankSnapshotSources } from '../../../agent/etcd/backup/rank-snapshot-sources.ts';
import { corruptMemberPlan } from '../../../agent/etcd/member/corrupt-member-plan.ts';
import type { MemberDeps } from '../../../agent/etcd/member/member-deps.ts';
import { stuckMemberPlan } from '../../../agent/etcd/member/stuck-member-plan.ts';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { minutes, seconds } from '../../../core/values/millis.ts';
import { corruptMembers } from '../../../rack/access/corrupt-members.ts';
import { queryEtcdCluster } from '../../../rack/access/etcd-cluster.ts';
import { scaledClock } from '../../../simulator/time/scaled-clock.ts';
import { talosFailed } from '../../../talos/wire/talos-faults.ts';
import { MemoryFiles } from '../../fakes/memory-files.ts';
import { type RealMember, startEtcd, stopEtcd } from '../../interop/etcd/real-etcd.ts';
import { statusOfMember, talosOfMember } from '../../interop/etcd/talos-of-member.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { buildEtcd } from './build-etcd.ts';
import { PeerNetwork } from './peer-network.ts';

const address = '127.104.0.5';
const clock = scaledClock(nodeClock, 30);
const { signal } = new AbortController();
const soon = { timeout: hangLimit, interval: 250 };
let program: string;
let directory: string;
let network: PeerNetwork;
let members: readonly RealMember[] = [];

beforeAll(async () => {
  program = await buildEtcd();
});
afterEach(async () => {
  await stopEtcd(members);
  network.close();
  await rm(directory, { recursive: true, force: true });
});

const memberOf = (name: string) => members.find((one) => one.name === name)!;
const idOf = async (name: string) => (await statusOfMember(memberOf(name))).memberId;
const listed = async () =>
  (await talosOfMember(memberOf('cp-1'), members).etcdMembers()).map(({ hostname }) => hostname).toSorted();

/**
 * etcd 3.6 with the corruption check that Talos enables, and without etcd's own quorum protection, so that ours is what
 * is tested.
 */
async function start(count: number): Promise<MemberDeps> {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-etcd-'));
  const names = Array.from({ length: count }, (_, at) => `cp-${at + 1}`);
  const flags = [
    '--feature-gates=CompactHashCheck=true',
    '--compact-hash-check-time=1s',
    '--strict-reconfig-check=false',
    '--election-timeout=3000',
    '--backend-batch-limit=1',
  ];
  network = new PeerNetwork();
  const advertise = (name: string, url: string) => network.plug(name, url);
  members = await startEtcd(names, { address, directory, flags, advertise, command: [program] });
  for (const one of members) if (one.name !== 'cp-1') await talosOfMember(one, members).etcdForfeitLeadership();
  return {
    controlPlanes: names.map((name, at) => ({
      name,
      role: 'controlplane',
      address: `127.104.1.${at + 1}`,
      disk: { serial: name },
    })),
    async talos({ name }, use) {
      const member = memberOf(name);
      const failed = (reason: string) => talosFailed({ at: name, call: 'etcd', reason });
      if (member.child.killed) throw failed('it does not answer');
      return use(talosOfMember(member, members)).catch((thrown: unknown) => Promise.reject(failed(String(thrown))));
    },
    backup: { newest: async () => clock.now().toISOString(), take: async () => undefined, clock },
    clock,
  };
}

/** The codes of the faults that ended the run. */
async function run(plan: Plan): Promise<readonly string[]> {
  const journal = await Journal.open('journal.jsonl', { files: new MemoryFiles(), clock });
  const { failed } = await runPlan({
    plan,
    journal,
    clock,
    emit: () => undefined,
    pollEvery: seconds(20),
    pause: signal,
    stop: signal,
  });
  return failed.map(({ fault }) => fault.code);
}

/** The five minutes have elapsed by the second poll. */
function impatient(testRack: MemberDeps): MemberDeps {
  let polls = 0;
  return { ...testRack, clock: { monotonic: () => minutes(3 * polls++) } };
}

describe('real etcd members', () => {
  it('of five: removes a stuck learner, removes a killed member only while no other is frozen, and keeps a healthy voter', async () => {
    const testRack = impatient(await start(5));
    const drop = (name: string, id: bigint) => run(stuckMemberPlan({ id, name }, testRack));
    const dead = await idOf('cp-5');
    expect(await drop('cp-5', dead)).toEqual(['agent/member-votes-again']);

    await stopEtcd([memberOf('cp-5')]);
    const frozen = memberOf('cp-4').child.pid!;
    process.kill(frozen, 'SIGSTOP');
    expect(await drop('cp-5', dead)).toEqual(['installer/quorum-in-danger']);
    expect(await listed()).toHaveLength(5);
    process.kill(frozen, 'SIGCONT');
    await vi.waitFor(() => memberOf('cp-4').etcdctl('put', 'back', 'again'), soon);
    expect(await drop('cp-5', dead)).toEqual([]);

    const output = await memberOf('cp-1').etcdctl(
      'member',
      'add',
      'cp-5',
      '--learner',
      '--peer-urls=http://127.104.1.5:2380',
    );
    expect(await listed()).toHaveLength(5);
    expect(await drop('an unnamed member', BigInt(`0x${/Member +(\w+) added/.exec(output)?.[1]}`))).toEqual([]);
    expect(await listed()).toEqual(['cp-1', 'cp-2', 'cp-3', 'cp-4']);
  });

  it.each([
    { count: 3, apart: ['cp-1'] },
    { count: 5, apart: ['cp-1', 'cp-2'] },
  ])(
    'of $count: while $apart are partitioned, no member is taken down and no snapshot comes from them',
    async ({ count, apart }) => {
      const testRack = await start(count);
      const { controlPlanes, talos } = testRack;
      const { etcdctl } = memberOf('cp-3');
      network.split(apart);
      await vi.waitFor(() => etcdctl('put', 'written', 'without them'), soon);
      for (const name of apart)
        await vi.waitFor(async () => expect((await statusOfMember(memberOf(name))).leader).toBeUndefined(), soon);

      const cluster = await queryEtcdCluster(controlPlanes, talos, signal);
      const unhealthy = cluster.members.filter(({ isHealthy }) => !isHealthy).map(({ hostname }) => hostname);
      expect([unhealthy.toSorted(), cluster.isLeaderless ?? false]).toEqual([apart, false]);
      expect(controlPlanes.filter(({ name }) => quorumBlocker(cluster, name) === undefined)).toEqual([]);
      const sources = (await rankSnapshotSources(controlPlanes, talos, signal)).map(({ entry }) => entry.name);
      const others = controlPlanes.map(({ name }) => name).slice(apart.length);
      expect(sources.slice(0, others.length).toSorted()).toEqual(others);

      network.split([]);
      expect(await vi.waitFor(() => memberOf('cp-1').etcdctl('get', 'written'), soon)).toContain('without them');
    },
  );

  it('of three: a leader with a corrupt database leaves, and the others accept writes again with the correct data', async () => {
    const testRack = await start(3);
    const { etcdctl } = memberOf('cp-2');
    await etcdctl('put', '/registry/secrets/a', 'the right data');
    await etcdctl('put', '/registry/secrets/b', 'later');
    await memberOf('cp-1').etcdctl('defrag');
    const file = await open(join(directory, 'cp-1/member/snap/db'), 'r+');
    for (const { index } of (await file.readFile('latin1')).matchAll(/right data/g)) await file.write('n', index);
    await file.close();
    expect(await memberOf('cp-1').etcdctl('get', '/registry/secrets/a')).toContain('the night data');
    await etcdctl('compact', '--physical', '3');
    const id = await idOf('cp-1');
    await vi.waitFor(
      async () => expect(corruptMembers((await statusOfMember(memberOf('cp-2'))).errors)).toEqual([id]),
      soon,
    );
    await expect(etcdctl('put', 'a', 'b')).rejects.toThrow(/corrupt cluster/);
    await etcdctl('snapshot', 'save', join(directory, 'meanwhile.db'));
    const sources = await rankSnapshotSources(testRack.controlPlanes, testRack.talos, signal);
    expect(sources.map(({ entry }) => entry.name)).toEqual(['cp-2', 'cp-3']);

    const planFor = async (at: number) =>
      corruptMemberPlan(
        { id: await idOf(`cp-${at + 1}`), name: `cp-${at + 1}`, entry: testRack.controlPlanes[at] },
        testRack,
      );
    expect(await run(await planFor(1))).toEqual(['installer/quorum-in-danger']);
    const plan = await planFor(0);
    expect(
      await plan.at(-1)?.check({ uncertain: false, confirmed: false }, new AbortController().signal),
    ).toMatchObject({ kind: 'blocked' });
    expect(await run(plan)).toEqual([]);
    await etcdctl('put', 'a', 'b');
    expect(await etcdctl('get', '/registry/secrets/a')).toContain('the right data');
  });
});
