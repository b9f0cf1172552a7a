import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { openHttp } from '../../../bin/adapters/sockets/http/open-http.ts';
import { readiness, renderServiceInstance, renderTree } from '../../../cluster/index.ts';
import type { FluxSource } from '../../../core/rack-spec/rack-spec.ts';
import { pushServiceCharts } from '../../../installer/index.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { buildFlux, type FluxPrograms } from '../flux-controllers/build-flux.ts';
import { type FluxSourceServer, startFluxSource } from '../flux-controllers/start-flux-source.ts';
import { buildControlPlane } from '../kube-apiserver/build-control-plane.ts';
import { helmRelease, kustomization } from '../platform/expect-platform.ts';
import { soon, startEmptyCluster } from '../platform/start-empty-cluster.ts';
import { definitions } from '../platform/stub-charts.ts';

const opened = new AsyncDisposableStack();
let programs: FluxPrograms;
let server: FluxSourceServer;
beforeAll(async () => {
  programs = await buildFlux();
  await buildControlPlane();
  server = await startFluxSource(programs.source);
  opened.defer(() => server.stop());
});
afterAll(() => opened.disposeAsync());

const [name, namespace] = ['postgres-orders', 'tenant-shop'];

/**
 * The charts of a rack with this many nodes and a hand-edited service instance, without the layers that it depends on.
 */
async function deliver(source: FluxSource, nodes: number, edit = (text: string) => text) {
  const rack = {
    ...rackWith({ with: ['postgres-operator'], without: ['metallb'] }, nodes),
    flux: { manifest: 'install.yaml', source },
  };
  const { files } = renderServiceInstance(
    { kind: 'postgres', name: 'orders', tenant: 'shop', values: new Map() },
    rack,
  );
  const tree = Object.fromEntries([
    ...renderTree(rack).map(({ path, text }) => [`lab/${path}`, text.replace('  - layers.yaml\n', '')] as const),
    ...files.map(({ path, text }) => [`lab/${path}`, edit(text).replace(/ +dependsOn:\n( +- name.*\n)+/, '')] as const),
  ]);
  if (source.kind === 'GitRepository') return server.commit('fleet', tree);
  await pushServiceCharts(rack, { ...source, prune: false }, openHttp, new AbortController().signal);
  return server.push('fleet', 'main', tree);
}

describe.concurrent('a database instance, with the real Flux controllers', () => {
  it.each(['git', 'a registry'])(
    'installs from our chart in %s, rejects more replicas than the rack has nodes until it grows, refuses to shrink, and outlives its release',
    async (from) => {
      const host = `127.0.0.1:${server.port}`;
      const source: FluxSource =
        from === 'git'
          ? { kind: 'GitRepository', url: `http://${host}/git/fleet`, branch: 'main', path: './lab' }
          : { kind: 'OCIRepository', url: `oci://${host}/fleet`, tag: 'main', path: './lab', insecure: true };
      const { client, ...cluster } = await startEmptyCluster(programs, opened);
      await client.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
      await client.apply(definitions.find(({ metadata }) => metadata.name === 'clusters.postgresql.cnpg.io')!);
      const database = () => client.get('postgresql.cnpg.io/v1', 'Cluster', name, namespace);
      const release = () => client.get(...helmRelease, name, namespace);
      const order = async () => (await client.get(...kustomization, `${namespace}.${name}`, 'flux-system'))!;

      await deliver(source, 2);
      const run = await cluster.up({ ...rackWith({ profile: 'none' }), flux: { manifest: 'install.yaml', source } });
      expect((await run.result).failed).toEqual([]);
      await vi.waitFor(async () => expect(readiness(await order())).toEqual({ kind: 'ready' }), soon);
      const first = await database();
      expect(first).toMatchObject({ spec: { instances: 2 }, status: { conditions: [{ type: 'Ready' }] } });

      const three = (text: string) => text.replace('replicas: 2', 'replicas: 3');
      await deliver(source, 2, three);
      await cluster.fetchNow(source);
      await vi.waitFor(async () => expect(JSON.stringify(await release())).toMatch(/of the schema.*replicas/), soon);
      expect(await database()).toHaveProperty('spec.instances', 2);

      await deliver(source, 3, three);
      await cluster.fetchNow(source);
      await vi.waitFor(async () => expect(await database()).toHaveProperty('spec.instances', 3), soon);

      const withSize = async (size: string) => {
        await deliver(source, 3, (text) => three(text).replace('size: 10Gi', `size: ${size}`));
        await cluster.fetchNow(source);
      };
      await withSize('9000Mi');
      const refusal = 'size cannot change from 10Gi to 9000Mi: a volume cannot shrink';
      await vi.waitFor(async () => expect(JSON.stringify(await release())).toContain(refusal), soon);
      expect(await database()).toHaveProperty('spec.storage.size', '10Gi');
      await withSize('1Ti');
      await vi.waitFor(async () => expect(await database()).toHaveProperty('spec.storage.size', '1Ti'), soon);

      const uid = (await release())?.metadata.uid;
      await client.delete(...helmRelease, name, namespace);
      await vi.waitFor(async () => expect((await release())?.metadata.uid).not.toBe(uid), soon);
      expect((await database())?.metadata).toMatchObject({ uid: first?.metadata.uid });
      expect(await database()).not.toHaveProperty('metadata.deletionTimestamp');
    },
  );
});
