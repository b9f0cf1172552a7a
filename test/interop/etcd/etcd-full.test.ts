import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type DefragmentMember, defragmentPlan } from '../../../agent/etcd/defrag/defragment-plan.ts';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { Journal } from '../../../core/journal/journal.ts';
import { runPlan } from '../../../core/plan/run-plan.ts';
import { seconds } from '../../../core/values/millis.ts';
import { scaledClock } from '../../../simulator/time/scaled-clock.ts';
import { MemoryFiles } from '../../fakes/memory-files.ts';
import { type RealMember, startEtcd, stopEtcd } from './real-etcd.ts';

let directory: string;
let members: readonly RealMember[] = [];

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-etcd-'));
  const small = ['--quota-backend-bytes', String(8 * 1024 * 1024)];
  members = await startEtcd(['cp-1', 'cp-2', 'cp-3'], { address: '127.104.0.3', directory, flags: small });
});
afterAll(async () => {
  await stopEtcd(members);
  await rm(directory, { recursive: true, force: true });
});

interface EtcdStatusOutput {
  readonly Status: { readonly dbSize: number; readonly errors?: readonly string[] };
}
const statusOf = async ({ etcdctl }: RealMember) => {
  const [told] = JSON.parse(await etcdctl('endpoint', 'status', '-w', 'json')) as EtcdStatusOutput[];
  if (told === undefined) throw new Error('etcd returned no status');
  return told.Status;
};

/** The Talos etcd calls, implemented with etcdctl. */
const fileOf = (member: RealMember): DefragmentMember => ({
  name: member.name,
  async status() {
    return { leader: 1n, sizeBytes: BigInt((await statusOf(member)).dbSize) };
  },
  async defragment() {
    await member.etcdctl('--command-timeout', '60s', 'defrag');
  },
  alarms: async () => ((await member.etcdctl('alarm', 'list')) === '' ? [] : [{ memberId: 1n, alarm: 'NOSPACE' }]),
  async disarm() {
    await member.etcdctl('alarm', 'disarm');
  },
});

it('three real members accept writes again after recovery from NOSPACE', async () => {
  const [first] = members;
  if (first === undefined) throw new Error('no etcd member is running');
  const value = 'x'.repeat(100_000);
  const fill = async () => {
    for (let at = 0; at < 200; at++) await first.etcdctl('put', '/registry/events/flood', value);
  };
  await expect(fill()).rejects.toThrow(/database space exceeded/);
  expect((await statusOf(first)).errors?.join()).toMatch(/^memberID:\d+ alarm:NOSPACE/);
  // Compact, as the API server does every five minutes even while etcd is full.
  const { revision } = (JSON.parse(await first.etcdctl('get', 'x', '-w', 'json')) as { header: { revision: number } })
    .header;
  await first.etcdctl('compact', '--physical', String(revision));

  const clock = scaledClock(nodeClock, 20);
  const backup = { newest: async () => clock.now().toISOString(), take: async () => undefined, clock };
  const plan = defragmentPlan({ backup, members: members.map(fileOf), clock });
  const journal = await Journal.open('journal.jsonl', { files: new MemoryFiles(), clock });
  const { signal } = new AbortController();
  const options = { journal, clock, emit: () => undefined, pollEvery: seconds(2) };
  const result = await runPlan({ plan, ...options, pause: signal, stop: signal });
  expect(result).toMatchObject({ failed: [], held: [] });
  await first.etcdctl('put', '/registry/pods/new', 'fits');
  for (const member of members) {
    const { dbSize, errors = [] } = await statusOf(member);
    expect([errors, dbSize < 4 * 1024 * 1024]).toEqual([[], true]);
  }
});
