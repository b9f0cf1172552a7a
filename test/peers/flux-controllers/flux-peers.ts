import { readFileSync } from 'node:fs';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import {
  adaptFluxManifest,
  connectKube,
  type KubeClient,
  type KubeObject,
  parseManifests,
} from '../../../cluster/index.ts';
import { millis } from '../../../core/values/millis.ts';
import { runFlux } from '../../../simulator/kubernetes/flux/flux-controllers.ts';
import { serveKube } from '../../../simulator/kubernetes/kube-server.ts';
import { KubeStore } from '../../../simulator/kubernetes/objects/kube-store.ts';
import { createKubeCredentials } from '../../fakes/kube-credentials.ts';
import { buildControlPlane } from '../kube-apiserver/build-control-plane.ts';
import { buildFlux, type FluxPrograms } from './build-flux.ts';
import { type FluxCluster, startFluxCluster } from './start-flux-cluster.ts';
import { type FluxSourceServer, type SourceFiles, startFluxSource } from './start-flux-source.ts';

/** A cluster without Flux, and sources for Flux to reconcile. */
export interface FluxPeer {
  readonly client: KubeClient;
  /** An admin kubeconfig. */
  readonly kubeconfig: string;
  readonly manifest: readonly KubeObject[];
  /** HOST:PORT of the repository and the artifact named `fleet`. Nothing named `missing` exists. */
  readonly host: string;
  readonly real?: RealFlux;
  stop(): Promise<void>;
}

interface RealFlux {
  readonly programs: FluxPrograms;
  readonly source: FluxSourceServer;
  readonly cluster: FluxCluster;
}

const object = (name: string, apiVersion = 'v1', kind = 'ConfigMap') =>
  JSON.stringify({ apiVersion, kind, metadata: { name, namespace: 'default' } });

/** The files in `fleet`, by folder. */
export const fleet: SourceFiles = {
  'clusters/a/object.yaml': object('from-source'),
  'broken/object.yaml': 'kind: [',
  'undefined/object.yaml': object('a', 'odd.example.com/v1', 'Odd'),
  'refused/object.yaml': object('Not_A_Name'),
};

/** Starts a real kube-apiserver, a git server and a registry for the real Flux controllers. */
export async function startRealFlux(): Promise<FluxPeer> {
  const programs = await buildFlux();
  const cluster = await startFluxCluster(await buildControlPlane(), programs);
  const source = await startFluxSource(programs.source);
  await source.commit('fleet', fleet);
  await source.push('fleet', 'v1', fleet);
  const { client, kubeconfig, manifest } = cluster;
  const stop = async () => {
    await source.stop();
    await cluster.stop();
  };
  return { client, kubeconfig, manifest, host: `127.0.0.1:${source.port}`, real: { programs, source, cluster }, stop };
}

/** Starts the simulated Flux that the demo and the end-to-end tests use. */
export async function startSimulatedFlux(): Promise<FluxPeer> {
  const life = new AbortController();
  const credentials = await createKubeCredentials();
  const store = new KubeStore({ clock: nodeClock, signal: life.signal });
  const condition = {
    type: 'Ready',
    status: 'False',
    reason: 'KubeletNotReady',
    message: 'cni plugin not initialized',
  };
  store.put({ apiVersion: 'v1', kind: 'Node', metadata: { name: 'n1' }, status: { conditions: [condition] } });
  const server = await serveKube(store, {
    address: '127.0.0.1',
    port: 0,
    certPem: credentials.server.crt,
    keyPem: credentials.server.key,
    clientCaPem: credentials.authority.crt,
  });
  const ended = runFlux(store, { clock: nodeClock, signal: life.signal, moment: millis(200) });
  const kubeconfig = await credentials.kubeconfig(server.port);
  const client = connectKube(kubeconfig);
  const release = readFileSync(new URL('../../../simulator/flux-install.yaml', import.meta.url), 'utf8');
  const manifest = adaptFluxManifest(parseManifests(release, 'flux-install.yaml'), {
    cni: 'none',
    dnsDomain: 'cluster.local',
  });
  const stop = async () => {
    life.abort();
    await Promise.all([ended, client.close(), server.close()]);
  };
  return { client, kubeconfig, manifest, host: '127.0.0.1:1', stop };
}
