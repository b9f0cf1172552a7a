import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { execa } from 'execa';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { readEtcdSnapshot } from '../../../cluster/index.ts';
import { etcdctlEnv, etcdctlTimeouts, type RealMember, startEtcd, stopEtcd } from '../../interop/etcd/real-etcd.ts';
import { buildEtcd, buildEtcdutl } from './build-etcd.ts';

let directory: string;
let etcd: RealMember;
let etcdutl: string;

beforeAll(async () => {
  directory = await mkdtemp(join(tmpdir(), 'rackwright-etcd-'));
  etcdutl = await buildEtcdutl();
  const command = [await buildEtcd()];
  const [member] = await startEtcd(['cp-1'], { address: '127.104.0.1', directory, command });
  if (member === undefined) throw new Error('etcd did not start');
  etcd = member;
});

afterAll(async () => {
  await stopEtcd([etcd]);
  await rm(directory, { recursive: true, force: true });
});

it('reads an etcd 3.6 snapshot as etcdutl does: branch pages, overflow pages and deleted keys', async () => {
  const path = join(directory, 'snapshot.db');
  const keys = Array.from({ length: 2000 }, (_, index) => `/registry/pods/${index % 10}-${index}`);
  await transact(keys.map((key) => `put ${key} ${'x'.repeat(200)}`));
  await etcd.etcdctl('put', '/registry/large', 'y'.repeat(100_000));
  await etcd.etcdctl('del', '/registry/pods/7-', '--prefix');
  await etcd.etcdctl('put', '/registry/pods/7-7', 'back again');
  await etcd.etcdctl('snapshot', 'save', path);

  const file = await nodeFiles.open(path);
  if (file === undefined) throw new Error('etcdctl wrote no snapshot');
  const ours = await readEtcdSnapshot(file, path);
  await file.close();
  const { stdout } = await execa(etcdutl, ['snapshot', 'status', path, '-w', 'json']);
  const { revision, totalKey } = JSON.parse(stdout) as {
    revision: number;
    totalKey: number;
  };
  expect(ours).toMatchObject({ revision, totalKeys: totalKey, keys: 2000 + 1 + 200 + 1 });
  const [id] = (await etcd.etcdctl('member', 'list')).split(',');
  expect(ours.members).toEqual([{ id, name: 'cp-1', isLearner: false }]);
});

/** etcdctl reads the conditions, the success requests and the failure requests. A blank line ends each list. */
async function transact(requests: readonly string[]): Promise<void> {
  const child = spawn('etcdctl', [...etcdctlTimeouts(), '--endpoints', etcd.endpoint, 'txn'], {
    env: etcdctlEnv(),
    stdio: ['pipe', 'ignore', 'inherit'],
  });
  child.stdin.end(`\n${requests.join('\n')}\n\n\n`);
  expect(await once(child, 'exit')).toEqual([0, null]);
}
