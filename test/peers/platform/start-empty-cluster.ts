import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { vi } from 'vitest';
import { fluxObjects, type KubeClient, type KubeObject } from '../../../cluster/index.ts';
import { openTransport } from '../../../cluster/kube/wire/kube-transport.ts';
import type { FluxSource, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { seconds } from '../../../core/values/millis.ts';
import { handOffPlan } from '../../../installer/hand-off/hand-off-plan.ts';
import { MemoryFiles } from '../../fakes/memory-files.ts';
import { hangLimit } from '../../runner/hang-limit.ts';
import type { FluxPrograms } from '../flux-controllers/build-flux.ts';
import { runSteps } from '../flux-controllers/run-hand-off.ts';
import { startFluxCluster } from '../flux-controllers/start-flux-cluster.ts';
import { buildControlPlane } from '../kube-apiserver/build-control-plane.ts';
import { startProcess } from '../kube-apiserver/start-control-plane.ts';
import { simulateReadiness } from './simulate-readiness.ts';
import { workload } from './stub-charts.ts';

export const soon = { timeout: hangLimit, interval: 2000 };

/**
 * Starts a cluster as Talos leaves it: a real API server and controller manager, one node, and a CoreDNS that waits for
 * the CNI.
 */
export async function startEmptyCluster(programs: FluxPrograms, opened: AsyncDisposableStack) {
  const controlPlane = await buildControlPlane();
  const cluster = await startFluxCluster(controlPlane, programs);
  opened.defer(() => cluster.stop());
  const { client, kubeconfig } = cluster;
  const folder = await mkdtemp(join(tmpdir(), 'rackwright-platform-'));
  opened.defer(() => rm(folder, { recursive: true }));
  await writeFile(join(folder, 'kubeconfig'), kubeconfig);
  const controllers =
    '--controllers=deployment,replicaset,statefulset,daemonset,serviceaccount,persistentvolume-binder';
  opened.defer(
    startProcess(
      controlPlane.controllerManager,
      ['--kubeconfig=kubeconfig', '--leader-elect=false', '--secure-port=0', controllers],
      folder,
    ),
  );
  const node = { apiVersion: 'v1', kind: 'Node', metadata: { name: 'n-1' } };
  await client.apply({ ...node, status: { conditions: [{ type: 'Ready', status: 'True' }] } });
  await client.change({ ...node, spec: { taints: [] } });
  await client.apply(workload('Deployment', 'coredns', 'kube-system', { broken: 'yes' }));

  const [life, transport] = [new AbortController(), openTransport(kubeconfig)];
  const playing = simulateReadiness(client, transport, life.signal);
  opened.defer(async () => {
    life.abort();
    try {
      await playing;
    } finally {
      await transport.close();
    }
  });

  // Each revision passes through a dozen layers, with one dependency poll for each.
  const manifest = JSON.parse(
    JSON.stringify(cluster.manifest).replaceAll('dependency=5s', 'dependency=2s'),
  ) as KubeObject[];
  const files = new MemoryFiles();
  let pod: Promise<unknown> | undefined;
  return {
    client,
    /** Runs the remaining steps of `up`. All runs share one journal. */
    async up(spec: RackSpec, through: KubeClient = client, hasVolumes = false) {
      const plan = handOffPlan({
        spec,
        kube: (use) => use(through),
        manifest,
        run: crypto.randomUUID(),
        hasVolumes,
        after: [],
      });
      const run = runSteps(plan, { pollEvery: seconds(1), files });
      opened.defer(async () => {
        await run.leave();
      });
      pod ??= vi
        .waitUntil(() => client.get('apps/v1', 'Deployment', 'flux', 'flux-system'), soon)
        .then(() => cluster.startPod());
      await pod;
      return run;
    },
    /** Like `flux reconcile source`: avoids waiting a minute for the next poll. */
    fetchNow(source: FluxSource) {
      const { apiVersion, kind, metadata } = fluxObjects(source).source;
      const annotations = { 'reconcile.fluxcd.io/requestedAt': crypto.randomUUID() };
      return client.change({ apiVersion, kind, metadata: { ...metadata, annotations } });
    },
    giveNetwork: () => client.apply(workload('Deployment', 'coredns', 'kube-system')),
    giveVolume: () => client.apply(volume),
  };
}

const volume: KubeObject = {
  apiVersion: 'v1',
  kind: 'PersistentVolume',
  metadata: { name: 'first' },
  spec: {
    storageClassName: 'replicated',
    accessModes: ['ReadWriteOnce'],
    capacity: { storage: '16Mi' },
    claimRef: { namespace: 'flux-system', name: 'storage-is-ready' },
    csi: { driver: 'linstor.csi.linbit.com', volumeHandle: 'first' },
  },
};
