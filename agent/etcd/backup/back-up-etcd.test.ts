import { mkdtemp, readdir, readFile, rm, stat } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { gunzipSync } from 'node:zlib';
import { afterEach, beforeEach, describe, expect, it } from 'vitest';
import { nodeLargeFiles } from '../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { createAgeIdentity, type TalosClient } from '../../../talos/index.ts';
import { mentioning } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { backUpEtcd } from './back-up-etcd.ts';
import { pruneBackups, verifyBackups } from './list-backups.ts';
import type { CallMember } from './rank-snapshot-sources.ts';

const real = gunzipSync(
  await readFile(join(import.meta.dirname, '../../../cluster/etcd-snapshot/testdata/one-member.db.gz')),
);
const spec = {
  name: 'rack-7',
  machines: ['cp-1', 'cp-2', 'cp-3', 'worker-1'].map((name) => ({
    name,
    role: name.startsWith('cp') ? 'controlplane' : 'worker',
  })),
} as unknown as RackSpec;

type Status = Awaited<ReturnType<TalosClient['etcdStatus']>>;
interface Member extends Partial<Pick<Status, 'leader' | 'errors' | 'isLearner' | 'raftAppliedIndex'>> {
  readonly snapshot?: Uint8Array;
}

/** Fakes etcd members; any that is not listed is unreachable. Records which ones were asked for a snapshot. */
const membersOf = (members: Readonly<Record<string, Member>>, requests: string[] = []): CallMember =>
  (({ name }, use) => {
    const member = members[name];
    if (member === undefined) return Promise.reject(new Error(`${name} is unreachable`));
    const status = { errors: [], isLearner: false, raftAppliedIndex: 1n, ...member } as unknown as Status;
    return use({
      etcdStatus: async () => status,
      async *etcdSnapshot() {
        requests.push(name);
        const bytes = member.snapshot ?? real;
        for (let at = 0; at < bytes.length; at += 3000) yield bytes.subarray(at, at + 3000);
      },
    });
  }) satisfies CallMember;

describe('backUpEtcd', () => {
  const clock = new VirtualClock();
  const ports = { files: nodeFiles, largeFiles: nodeLargeFiles, clock };
  let folder: string;
  let identities: readonly [string];
  const take = (callMember: CallMember) =>
    backUpEtcd({ spec, callMember, identities, folder, signal: new AbortController().signal }, ports);

  beforeEach(async () => {
    folder = await mkdtemp(join(tmpdir(), 'rackwright-backup-'));
    identities = [await createAgeIdentity()];
  });
  afterEach(() => rm(folder, { recursive: true, force: true }));

  it('writes one encrypted, owner-only file and describes its contents', async () => {
    const backup = await take(membersOf({ 'cp-1': { leader: 1n } }));
    expect(backup).toMatchObject({ revision: 8, keys: 7, members: [{ name: 'cp-1' }], from: { isHealthy: true } });
    expect(await readdir(folder)).toEqual([backup.path.slice(folder.length + 1)]);
    expect((await stat(backup.path)).mode & 0o777).toBe(0o600);
    const encrypted = await readFile(backup.path);
    expect([encrypted.toString('latin1', 0, 21), encrypted.includes('/registry')]).toEqual([
      'age-encryption.org/v1',
      false,
    ]);
    expect(await verifyBackups({ rack: spec.name, folder }, identities, ports)).toMatchObject([
      { path: backup.path, content: { revision: 8 } },
    ]);
  });

  it('prefers a healthy member, and uses any reachable member without quorum', async () => {
    const requests: string[] = [];
    const learner = { leader: 1n, isLearner: true, raftAppliedIndex: 9n };
    await take(
      membersOf({ 'cp-1': learner, 'cp-2': { errors: ['etcdserver: no leader'] }, 'cp-3': { leader: 1n } }, requests),
    );
    const alone = await take(
      membersOf({ 'cp-1': { raftAppliedIndex: 5n }, 'cp-2': { raftAppliedIndex: 7n } }, requests),
    );
    expect([requests, alone.from.isHealthy]).toEqual([['cp-3', 'cp-2'], false]);
    // Both backups were taken in the same second.
    expect(await readdir(folder)).toHaveLength(2);
  });

  it('tries the next member after a damaged snapshot, and leaves no file if all are damaged', async () => {
    const damaged = { leader: 1n, snapshot: real.subarray(0, 12_000) };
    expect(await take(membersOf({ 'cp-1': damaged, 'cp-2': { leader: 1n } }))).toMatchObject({
      from: { entry: { name: 'cp-2' } },
    });
    await rm(folder, { recursive: true });
    await nodeFiles.makeDirectory(folder, 0o700);
    await expect(take(membersOf({ 'cp-1': damaged }))).rejects.toMatchObject({
      code: 'cluster/etcd-snapshot-damaged',
      message: mentioning('cp-1'),
    });
    expect(await readdir(folder)).toEqual([]);
  });

  it('distinguishes intact backups from modified ones and those encrypted to another identity', async () => {
    const { path } = await take(membersOf({ 'cp-1': { leader: 1n } }));
    const encrypted = await readFile(path);
    await nodeFiles.writeAtomically(
      join(folder, 'rack-7-etcd-20200101T000000Z.db.age'),
      encrypted.subarray(0, -9),
      0o600,
    );
    await nodeFiles.writeAtomically(join(folder, 'rack-70-etcd-20200101T000000Z.db.age'), encrypted, 0o600);
    const of = { rack: spec.name, folder };
    const locked = { content: { code: 'talos/secrets-locked' } };
    expect(await verifyBackups(of, identities, ports)).toMatchObject([{ content: { keys: 7 } }, locked]);
    expect(await verifyBackups(of, [await createAgeIdentity()], ports)).toMatchObject([locked, locked]);
  });

  it('prunes backups past retention and leaves those of other racks alone', async () => {
    const names = ['rack-7-etcd-20260101T000000Z.db.age', 'rack-7-etcd-20260301T000000Z.db.age', 'notes.txt'];
    const others = ['rack-7-b-etcd-20250101T000000Z.db.age', 'rack-7-etcd-20250101T000000Z.db.age.draft'];
    for (const name of [...names, ...others]) await nodeFiles.writeAtomically(join(folder, name), '', 0o600);
    const [old = '', taken = ''] = names.map((name) => join(folder, name));
    expect(await pruneBackups({ rack: spec.name, folder }, { count: 1 }, taken, ports)).toEqual([old]);
    expect((await readdir(folder)).toSorted()).toEqual([...names.slice(1), ...others].toSorted());
  });
});
