import { mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { nodeWorld } from '../../../bin/node-world.ts';
import type { Entry } from '../../../core/oci-content.ts';
import type { OpenHttp } from '../../../core/ports.ts';
import { platformArtifact } from '../../../installer/artifact/platform-artifact.ts';
import { BlobStore } from '../../../installer/bundle/blob-store.ts';
import { blobsOf, combineContent } from '../../../installer/bundle/content.ts';
import { downloadBlobs } from '../../../installer/bundle/create/download-blobs.ts';
import type { FetchDeps } from '../../../installer/bundle/create/fetch-deps.ts';
import { fetchNeed } from '../../../installer/bundle/create/fetch-need.ts';
import { platformNeeds } from '../../../installer/bundle/needs/platform-needs.ts';
import { platformContent } from '../../../installer/bundle/rack-registry/load-bundle.ts';
import { serveBundle } from '../../../installer/bundle/serve/serve-bundle.ts';
import { parseRackFile } from '../../../rack/file/parse-rack-file.ts';
import { withAirGap } from '../../../rack/file/with-air-gap.ts';
import { rackText } from '../../catalog/rack-text.ts';
import { buildFlux } from '../flux-controllers/build-flux.ts';
import { freePorts } from '../free-ports.ts';
import { helmRelease } from './expect-platform.ts';
import { soon, startEmptyCluster } from './start-empty-cluster.ts';
import { startMirror } from './start-mirror.ts';

it(
  'lets the real Flux controllers install charts from a registry and a Helm repository, and a manifest, out of a bundle',
  async () => {
    const opened = new AsyncDisposableStack();
    onTestFinished(() => opened.disposeAsync());
    const programs = await buildFlux();
    const folder = await mkdtemp(join(tmpdir(), 'rackwright-bundle-'));
    opened.defer(() => rm(folder, { recursive: true }));
    const platform = { profile: 'none', with: ['cert-manager', 'etcd-operator', 'gateway-api'] };
    const parsed = parseRackFile('rack.yaml', rackText({ cluster: { cni: 'flannel' }, platform }));
    const needs = platformNeeds(parsed.spec, []).filter(({ kind }) => kind !== 'image');
    expect(new Set(needs.map(({ origin }) => origin.type))).toEqual(new Set(['registry', 'helm-repository', 'url']));

    // Every upstream host is replaced by the mirror of stubs, which is gone before Flux starts.
    const online = new AsyncDisposableStack();
    const { server, source } = await startMirror(programs.source, opened.use(online));
    const openHttp: OpenHttp = (call, signal) => {
      const [, chart] = /\/v2\/.*\/([^/]+\/(?:manifests|blobs)\/.*)$/.exec(call.url) ?? [];
      const file = (needs.find(({ reference }) => reference === call.url)?.name.replace(':latest', '') ?? call.url)
        .split('/')
        .at(-1);
      const url =
        chart === undefined ? `${source.manifests}/${file}` : `http://127.0.0.1:${server.port}/v2/charts/${chart}`;
      return nodeWorld.openHttp({ ...call, url }, signal);
    };
    const store = new BlobStore(folder, nodeWorld);
    await store.cache.prepare();
    const { signal } = new AbortController();
    const loginFor = async () => undefined;
    const deps: FetchDeps = {
      ...nodeWorld,
      openHttp,
      loginFor,
      store,
      registries: undefined,
      architectures: undefined,
      sources: new Map(),
      signal,
    };
    const entries: Entry[] = [];
    for (const need of needs) {
      // The stubs do not have the released digests.
      const stub = {
        ...need,
        digest: undefined,
        origin: need.origin.type === 'registry' ? ({ type: 'registry' } as const) : need.origin,
      };
      entries.push(
        (await fetchNeed(stub, { assets: {}, digests: {}, talosImages: {} }, { program: '', nodeAgent: '' }, deps))
          .entry,
      );
    }
    expect(await downloadBlobs(blobsOf(entries), { parallel: 2, onBytes: () => undefined }, deps)).toEqual(new Map());
    await online.disposeAsync();

    const [port = 0] = await freePorts(1);
    const network = { ...parsed.spec.network, vip: '127.0.0.1' };
    const { spec } = withAirGap({
      ...parsed,
      spec: { ...parsed.spec, network, airGap: { address: '127.0.0.1', port } },
    });
    const content = combineContent([
      await platformContent(spec, 'main', await platformArtifact(spec)),
      { entries, has: () => true, stream: store.stream.bind(store) },
    ]);
    const registry = await serveBundle(content, { address: '127.0.0.1', port }, nodeWorld.network);
    opened.defer(() => registry.close());

    const cluster = await startEmptyCluster(programs, opened);
    await cluster.giveNetwork();
    expect((await (await cluster.up(spec)).result).failed).toEqual([]);
    const { client } = cluster;
    expect((await client.list(...helmRelease)).map(({ metadata }) => metadata.name)).toEqual([
      'cert-manager',
      'etcd-operator',
    ]);
    expect((await client.list('v1', 'ConfigMap')).map(({ metadata }) => metadata.name)).toEqual(
      expect.arrayContaining(['cert-manager-given', 'etcd-operator-given', 'gateway-api-fetched']),
    );
  },
  soon.timeout,
);
