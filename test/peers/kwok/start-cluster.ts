import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { expect, vi } from 'vitest';
import { connectKube, type KubeClient } from '../../../cluster/index.ts';
import { createKubeCredentials } from '../../fakes/kube-credentials.ts';
import { startEtcd, stopEtcd } from '../../interop/etcd/real-etcd.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import { buildControlPlane } from '../kube-apiserver/build-control-plane.ts';
import { startControlPlane, startProcess } from '../kube-apiserver/start-control-plane.ts';
import { buildKwok } from './build-kwok.ts';

/**
 * Starts a real Kubernetes: three etcd members, API server, controller manager and scheduler, with kwok as the kubelet
 * of every Node. Disposing `opened` stops all of it.
 */
export async function startCluster(
  opened: AsyncDisposableStack,
  kwokFlags: readonly string[] = [],
): Promise<{ readonly kube: KubeClient; readonly kubeconfig: string }> {
  const [programs, kwok] = [await buildControlPlane(), await buildKwok()];
  const directory = await mkdtemp(join(tmpdir(), 'rackwright-cluster-'));
  opened.defer(() => rm(directory, { recursive: true, force: true }));
  const etcd = await startEtcd(['a', 'b', 'c'], {
    address: '127.0.0.1',
    directory,
    command: [programs.etcd],
    flags: ['--unsafe-no-fsync', '--election-timeout=5000'],
  });
  opened.defer(() => stopEtcd(etcd));
  const credentials = await createKubeCredentials();
  const server = await startControlPlane(
    programs,
    credentials,
    etcd.map(({ endpoint }) => endpoint),
  );
  opened.defer(() => server.stop());
  const kubeconfig = await credentials.kubeconfig(server.port);
  await writeFile(join(directory, 'kubeconfig'), kubeconfig);
  const kube = connectKube(kubeconfig);
  opened.defer(() => kube.close());
  await vi.waitFor(async () => expect(await kube.readyz()).toBe(true), { timeout: hangLimit, interval: 250 });
  const access = `--kubeconfig=${join(directory, 'kubeconfig')}`;
  const alone = [access, '--leader-elect=false', '--secure-port=0', '--kube-api-qps=500', '--kube-api-burst=1000'];
  const controllers =
    '--controllers=deployment,replicaset,statefulset,daemonset,disruption,nodelifecycle,serviceaccount';
  opened.defer(startProcess(programs.controllerManager, [...alone, controllers], directory));
  opened.defer(startProcess(programs.scheduler, alone, directory));
  const stages = `--config=${resolve('test/peers/kwok/stages.yaml')}`;
  opened.defer(
    startProcess(
      kwok,
      [access, stages, ...kwokFlags, '--manage-all-nodes', '--node-lease-duration-seconds=40'],
      directory,
    ),
  );
  return { kube, kubeconfig };
}
