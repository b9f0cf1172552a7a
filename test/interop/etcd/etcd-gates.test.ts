import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { forfeitEtcdLeadership } from '../../../agent/disruption/forfeit-leadership.ts';
import { quorumBlocker } from '../../../agent/disruption/gates/etcd-quorum-gate.ts';
import { queryEtcdCluster, type UseEtcdClient } from '../../../rack/access/etcd-cluster.ts';
import { mentioning } from '../../fakes/mentions.ts';
import { freeUrl, type RealMember, startEtcd, stopEtcd } from './real-etcd.ts';
import { statusOfMember, talosOfMember } from './talos-of-member.ts';

const address = '127.104.0.4';
const names = ['cp-1', 'cp-2', 'cp-3'];
const { signal } = new AbortController();
let directory: string;
let members: readonly RealMember[] = [];

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-etcd-'));
  // The other flag avoids waiting until the members have been connected for five seconds.
  const flags = ['--quota-backend-bytes', String(4 * 1024 * 1024), '--strict-reconfig-check=false'];
  members = await startEtcd(names, { address, directory, flags });
});
afterAll(async () => {
  await stopEtcd(members);
  await rm(directory, { recursive: true, force: true });
});

const memberOf = (name: string): RealMember => {
  const member = members.find((one) => one.name === name);
  if (member === undefined) throw new Error(`there is no member ${name}`);
  return member;
};

const talos = (member: RealMember) => talosOfMember(member, members);
const useEtcd: UseEtcdClient = ({ name }, use) => use(talos(memberOf(name)));
const entries = names.map((name, at) => ({
  ...{ name, role: 'controlplane' as const, address: `10.0.0.${at + 1}`, disk: { serial: name } },
}));

/** For each member, why it must not be stopped, or `may go`. */
async function evaluate(): Promise<readonly string[]> {
  const cluster = await queryEtcdCluster(entries, useEtcd, signal);
  return names.map((name) => quorumBlocker(cluster, name)?.reason ?? 'may go');
}

/** Each test restores the state that it changed. */
describe('a real three-member etcd', () => {
  it('allows stopping any member while all are healthy', async () => {
    expect(await evaluate()).toEqual(['may go', 'may go', 'may go']);
  });

  it('transfers leadership before the leader is stopped', async () => {
    const leads = async () => {
      const { leader } = await statusOfMember(memberOf('cp-1'));
      const ids = await Promise.all(members.map(async (one) => (await statusOfMember(one)).memberId));
      return names[ids.indexOf(leader!)];
    };
    const before = await leads();
    await forfeitEtcdLeadership(talos(memberOf(before!)), signal);
    const after = await leads();
    expect(names).toContain(after);
    expect(after).not.toBe(before);
    await forfeitEtcdLeadership(talos(memberOf(before!)), signal);
    expect(await leads()).toBe(after);
  });

  it('allows stopping no member while a fourth is joining', async () => {
    const { etcdctl } = memberOf('cp-1');
    const output = await etcdctl('member', 'add', 'cp-4', '--learner', `--peer-urls=${await freeUrl(address)}`);
    expect(await evaluate()).toEqual(names.map(() => mentioning('etcd')));
    // etcdctl pads an ID to 16 characters with spaces.
    await etcdctl('member', 'remove', /Member +(\w+) added/.exec(output)?.[1] ?? '');
    expect(await evaluate()).toEqual(['may go', 'may go', 'may go']);
  });

  it('allows stopping no member during a NOSPACE alarm', async () => {
    const { etcdctl } = memberOf('cp-2');
    const value = 'x'.repeat(100_000);
    const fill = async () => {
      for (let at = 0; at < 100; at++) await etcdctl('put', '/registry/events/flood', value);
    };
    await expect(fill()).rejects.toThrow(/database space exceeded/);
    expect(await evaluate()).toEqual(names.map(() => expect.stringContaining('NOSPACE') as string));
    await etcdctl('alarm', 'disarm');
    expect(await evaluate()).toEqual(['may go', 'may go', 'may go']);
  });

  it('allows stopping only the member that is already down', async () => {
    const { child } = memberOf('cp-3');
    child.kill('SIGKILL');
    await once(child, 'exit');
    const [first, second, third] = await evaluate();
    const needed = mentioning('cp-3', 2, 3);
    expect([first, second]).toEqual([needed, needed]);
    // Quorum would be unaffected, but a node whose etcd is down has to be investigated first.
    expect(third).not.toBe('may go');
  });
});
