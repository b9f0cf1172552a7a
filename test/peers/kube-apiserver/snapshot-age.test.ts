import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished, vi } from 'vitest';
import { nodeFiles } from '../../../bin/adapters/files/node-files.ts';
import { connectKube, readEtcdSnapshot } from '../../../cluster/index.ts';
import { digText } from '../../../cluster/kube/kube-object.ts';
import { createKubeCredentials } from '../../fakes/kube-credentials.ts';
import { startEtcd, stopEtcd } from '../../interop/etcd/real-etcd.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { buildControlPlane } from './build-control-plane.ts';
import { startControlPlane } from './start-control-plane.ts';

const programs = await buildControlPlane();

it('the age of a snapshot is read from the Lease of a real API server', async () => {
  const directory = await mkdtemp(join(tmpdir(), 'rackwright-age-'));
  const members = await startEtcd(['cp-1'], { address: '127.104.2.1', directory, command: [programs.etcd] });
  onTestFinished(() => stopEtcd(members).then(() => rm(directory, { recursive: true, force: true })));
  const credentials = await createKubeCredentials();
  const server = await startControlPlane(
    programs,
    credentials,
    members.map(({ endpoint }) => endpoint),
  );
  const client = connectKube(await credentials.kubeconfig(server.port));
  onTestFinished(() => client.close().then(() => server.stop()));
  const renewed = await vi.waitFor(
    async () => {
      const [lease] = await client.list('coordination.k8s.io/v1', 'Lease');
      expect(lease).toBeDefined();
      return Date.parse(digText(lease, 'spec', 'renewTime') ?? '');
    },
    { timeout: hangLimit, interval: 500 },
  );

  const path = join(directory, 'snapshot.db');
  await members[0]!.etcdctl('snapshot', 'save', path);
  const file = (await nodeFiles.open(path))!;
  const { knowsUntil = '' } = await readEtcdSnapshot(file, path);
  await file.close();
  expect(Date.parse(knowsUntil)).toBeGreaterThan(renewed - 1000);
  expect(Date.parse(knowsUntil)).toBeLessThanOrEqual(Date.now());
});
