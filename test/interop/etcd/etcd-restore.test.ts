import { createReadStream } from 'node:fs';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, it } from 'vitest';
import { openBackup } from '../../../agent/etcd/backup/open-backup.ts';
import { saveSnapshot } from '../../../agent/etcd/backup/save-snapshot.ts';
import { chooseBackup } from '../../../agent/recover/restore/source/choose-backup.ts';
import { saveSurvivorData } from '../../../agent/recover/restore/source/save-survivor-data.ts';
import { nodeLargeFiles } from '../../../bin/adapters/files/large-files.ts';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { createAgeIdentity, type TalosClient } from '../../../talos/index.ts';
import { talosFailed } from '../../../talos/wire/talos-faults.ts';
import { VirtualClock } from '../../fakes/virtual-clock.ts';
import { freeUrl, type RealMember, runEtcdctl, startEtcd, stopEtcd } from './real-etcd.ts';
import { statusOfMember } from './talos-of-member.ts';

const address = '127.104.0.2';
const running: RealMember[] = [];
let directory: string;

beforeEach(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-etcd-'));
});
afterEach(async () => {
  await stopEtcd(running);
  await rm(directory, { recursive: true, force: true });
});

it.each([
  { of: 3, gives: 'snapshot' },
  { of: 5, gives: 'file' },
])(
  'the $gives of the last of $of members restores a single-member cluster with the same data',
  async ({ of, gives }) => {
    const names = Array.from({ length: of }, (_, at) => `cp-${at + 1}`);
    const members = await startEtcd(names, { address, directory });
    running.push(...members);
    const [survivor, ...others] = members;
    if (survivor === undefined) throw new Error('no etcd member is running');
    const objects = Object.fromEntries(
      Array.from({ length: 50 }, (_, at) => [`/registry/pods/${at}`, `pod ${at} ${'ü'.repeat(at)}`]),
    );
    for (const [key, value] of Object.entries(objects)) await survivor.etcdctl('put', key, value);
    const behind = join(directory, 'behind.db');
    await survivor.etcdctl('snapshot', 'save', behind);
    await survivor.etcdctl('del', '/registry/pods/7');
    delete objects['/registry/pods/7'];
    await stopEtcd(others);
    await expect(survivor.etcdctl('put', '/registry/pods/late', 'never')).rejects.toThrow();

    // Talos forwards the stream of its etcd; here it is what etcdctl received from the same call.
    const sent = join(directory, 'sent.db');
    await (gives === 'file' ? stopEtcd([survivor]) : survivor.etcdctl('snapshot', 'save', sent));
    const client = {
      etcdStatus: () =>
        gives === 'file'
          ? Promise.reject(talosFailed({ at: 'cp-1', call: 'EtcdStatus', reason: 'no answer' }))
          : statusOfMember(survivor),
      etcdSnapshot: () => createReadStream(sent),
      listFiles: () => [{ relativePath: 'member' }],
      readFile: (file: string) => createReadStream(file.replace('/var/lib/etcd', join(directory, survivor.name))),
    } as unknown as TalosClient;
    const machines = names.map((name) => ({ name, role: 'controlplane' }));
    const spec = { name: 'rack-1', machines } as unknown as RackSpec;
    const identities = [await createAgeIdentity()] as const;
    const ports = { files: nodeFiles, largeFiles: nodeLargeFiles, clock: new VirtualClock() };
    const { signal } = new AbortController();
    const path = await saveSurvivorData(
      { machine: survivor.name, client },
      { spec, identities, folder: directory, signal },
      ports,
    );
    // A member that was partitioned earlier supplies its stale state later, and again on every run.
    for (let runs = 0; runs < 7; runs++)
      await saveSnapshot(
        { machine: 'cp-2', pieces: createReadStream(behind) },
        { spec, identities, folder: directory, signal },
        ports,
      );
    const chosen = await chooseBackup(
      { rack: spec.name, folder: directory, members: of, onCorrupt: () => undefined },
      identities,
      ports,
    );
    expect(chosen).toMatchObject({ path, content: { revision: 52 } });

    const uploaded = join(directory, 'uploaded.db');
    await writeFile(uploaded, openBackup(path!, identities, nodeFiles));
    const peer = await freeUrl(address);
    const cluster = ['--initial-cluster', `new=${peer}`, '--initial-advertise-peer-urls', peer];
    await runEtcdctl(
      'snapshot',
      'restore',
      uploaded,
      '--name',
      'new',
      '--data-dir',
      join(directory, 'new'),
      ...cluster,
    );
    const [restored] = await startEtcd(['new'], { address, directory, peers: [peer] });
    if (restored === undefined) throw new Error('the restored etcd did not start');
    running.push(restored);

    const { kvs } = JSON.parse(await restored.etcdctl('get', '/registry/', '--prefix', '-w', 'json')) as {
      kvs: { key: string; value: string }[];
    };
    const text = (base64: string) => Buffer.from(base64, 'base64').toString();
    expect(Object.fromEntries(kvs.map(({ key, value }) => [text(key), text(value)]))).toEqual(objects);
    expect((await restored.etcdctl('member', 'list')).trimEnd().split('\n')).toHaveLength(1);
    await restored.etcdctl('put', '/registry/pods/late', 'now');
  },
);
