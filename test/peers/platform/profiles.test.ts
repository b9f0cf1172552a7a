import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { nodeClock } from '../../../bin/adapters/host/node-clock.ts';
import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { openHttp } from '../../../bin/adapters/sockets/http/open-http.ts';
import {
  agentApiVersion,
  operationAnnotations,
  rackwrightNamespace,
} from '../../../cluster/catalog/cluster-agent/names.ts';
import { metallb } from '../../../cluster/catalog/metallb/metallb.ts';
import {
  diffPlatform,
  type KubeObject,
  layersWithoutVolumes,
  platformLayers,
  renderTree,
} from '../../../cluster/index.ts';
import type { FluxSource, RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { serveArtifact } from '../../../installer/artifact/serve-artifact.ts';
import { platformArtifact, pushArtifact, pushServiceCharts } from '../../../installer/index.ts';
import { issueControlRequest } from '../../../rack/control/control-requests.ts';
import { loadRackFile } from '../../../rack/file/load-rack-file.ts';
import { readSharedControl, syncControl } from '../../../rack/shared/shared-control.ts';
import { stateStore } from '../../../rack/shared/state-store.ts';
import { rackText } from '../../catalog/rack-text.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { MemoryFiles } from '../../fakes/memory-files.ts';
import { mentions } from '../../fakes/mentions.ts';
import { talosAccountDefinition } from '../../fakes/stub-definition.ts';
import { buildFlux, type FluxPrograms } from '../flux-controllers/build-flux.ts';
import type { HandOffRun } from '../flux-controllers/run-hand-off.ts';
import { freePorts } from '../free-ports.ts';
import { buildControlPlane } from '../kube-apiserver/build-control-plane.ts';
import {
  expectNotReady,
  expectOneManager,
  expectReleasedInOrder,
  helmRelease,
  kustomization,
} from './expect-platform.ts';
import { soon, startEmptyCluster } from './start-empty-cluster.ts';
import { startMirror } from './start-mirror.ts';
import { login, loginSecret, startRegistry } from './start-registry.ts';
import { stubChart } from './stub-charts.ts';

const opened = new AsyncDisposableStack();
let programs: FluxPrograms;
let mirror: Awaited<ReturnType<typeof startMirror>>;

beforeAll(async () => {
  programs = await buildFlux();
  await buildControlPlane();
  mirror = await startMirror(programs.source, opened);
});
afterAll(() => opened.disposeAsync());

const rackOf = (platform: object, source?: FluxSource): RackSpec => ({
  ...rackWith({ serviceAddresses: ['10.0.0.200-10.0.0.220'], source: mirror.source, ...platform }),
  flux: { manifest: 'install.yaml', source },
});
const git = (name: string): FluxSource => ({
  kind: 'GitRepository',
  url: `http://127.0.0.1:${mirror.server.port}/git/${name}`,
  branch: 'main',
  path: './lab',
});
const oci = (host: string) =>
  ({ kind: 'OCIRepository', url: `oci://${host}/fleet`, tag: 'main', path: './lab', insecure: true }) as const;
const treeOf = (rack: RackSpec, change = (text: string) => text) =>
  Object.fromEntries(renderTree(rack).map(({ path, text }) => [`lab/${path}`, change(text)]));
const faultsOf = async ({ result }: HandOffRun) => (await result).failed.map(({ fault }) => fault.code);

describe.concurrent('the real Flux source, kustomize and helm controllers, with stub charts', () => {
  it('install `full` offline from the pushed artifact, in dependency order and behind both gates', async () => {
    const { client, ...cluster } = await startEmptyCluster(programs, opened);
    const host = await startRegistry(opened);
    const source = { ...oci(host), secret: 'registry' };
    const rack = rackOf({ profile: 'full', with: ['haproxy'] }, source);
    const [target, { signal }] = [{ ...source, login, prune: false }, new AbortController()];
    await pushServiceCharts(rack, target, openHttp, signal);
    await pushArtifact(await platformArtifact(rack), target, openHttp, signal);
    for (const one of loginSecret(host)) await client.apply(one);
    const released = async () => (await client.list(...helmRelease)).map(({ metadata }) => metadata.name);

    const run = await cluster.up(rack);
    await run.waitsFor(/^Deployment kube-system\/coredns: 0 of 1/);
    expect(await released()).toEqual(['cilium', 'kube-ovn']);
    await cluster.giveNetwork();
    expect(await faultsOf(run)).toEqual([]);

    const layers = platformLayers(rack);
    const held = layers.filter((one) => !layersWithoutVolumes(layers).includes(one)).map(({ id }) => id);
    await expectNotReady(rack, client, Object.fromEntries(held.map((id) => [id, /not Bound yet$/])));
    expect(held).toContain('seaweedfs');
    expect((await released()).filter((id) => held.includes(id))).toEqual([]);
    const again = await cluster.up(rack, client, true);
    await again.waitsFor(/not Bound yet$/);
    await cluster.giveVolume();
    expect(await faultsOf(again)).toEqual([]);
    expect(await released()).toContain('seaweedfs');
    await expectNotReady(rack, client);
    await expectReleasedInOrder(rack, client);
    await expectOneManager(rack, client);
    expect(await diffPlatform(rack, client)).toEqual([]);
  });

  it('install `distro` from the served artifact, and lose nothing when the source moves to an empty repository', async () => {
    const { client, ...cluster } = await startEmptyCluster(programs, opened);
    await Promise.all([cluster.giveNetwork(), cluster.giveVolume()]);
    const [port = 0] = await freePorts(1);
    const served = rackOf({ profile: 'distro' }, { ...oci(`127.0.0.1:${port}`), served: true });
    const server = await serveArtifact(await platformArtifact(served), { address: '127.0.0.1', port }, nodeNetwork);
    try {
      expect(await faultsOf(await cluster.up(served))).toEqual([]);
    } finally {
      await server.close();
    }
    await cluster.fetchNow(oci('gone'));
    await expectNotReady(served, client);
    await expectReleasedInOrder(served, client);
    const identities = async () =>
      [...(await client.list(...kustomization)), ...(await client.list(...helmRelease))].map(
        ({ metadata }) => metadata.uid,
      );
    const before = await identities();

    const moved = rackOf({ profile: 'distro' }, git('distro'));
    await mirror.server.commit('distro', { 'lab/README.md': 'Nothing yet.' });
    const run = await cluster.up(moved);
    await run.waitsFor(mentions('gateway-api', 'rackwright platform render'));
    await mirror.server.commit('distro', treeOf(moved));
    await cluster.fetchNow(git('distro'));
    expect(await faultsOf(run)).toEqual([]);
    expect(await identities()).toEqual(before);
    expect(await client.get(...kustomization, 'flux-system', 'flux-system')).toMatchObject({ spec: { prune: true } });
    expect(
      await client.get('source.toolkit.fluxcd.io/v1', 'OCIRepository', 'flux-system', 'flux-system'),
    ).toBeUndefined();
    await expectOneManager(moved, client);
    expect(await faultsOf(await cluster.up(served))).toEqual(['installer/flux-source-changed']);
  });

  it('install `minimal` from Helm repositories, switch to git and a mirror, isolate and recover a failure, roll out a version, and prune removed components', async () => {
    const { client, ...cluster } = await startEmptyCluster(programs, opened);
    await Promise.all([cluster.giveNetwork(), cluster.giveVolume()]);
    const inLab = (object: KubeObject): KubeObject => {
      const spec = object['spec'] as object;
      if (object.kind === 'HelmRepository') return { ...object, spec: { ...spec, url: mirror.source.manifests } };
      return object.kind === 'OCIRepository'
        ? { ...object, spec: { ...spec, url: `${mirror.source.charts}/piraeus`, insecure: true } }
        : object;
    };
    const alone = rackOf({ source: undefined, values: { metallb: { once: 1 } } });
    expect(await faultsOf(await cluster.up(alone, { ...client, apply: (one) => client.apply(inLab(one)) }))).toEqual(
      [],
    );
    await expectReleasedInOrder(alone, client);

    const source = git('minimal');
    const taken = rackOf({}, source);
    await mirror.server.commit('minimal', treeOf(taken));
    expect(await faultsOf(await cluster.up(taken))).toEqual([]);
    await expectNotReady(taken, client);

    const more = ['metrics-server', 'vertical-pod-autoscaler', 'haproxy', 'kubevirt'];
    const broken = rackOf({ with: more, values: { 'metrics-server': { refuse: 'a wrong value' } } }, source);
    await mirror.server.commit('minimal', treeOf(broken));
    await cluster.fetchNow(source);
    await expectNotReady(broken, client, {
      'metrics-server': /^HelmRelease .*a wrong value/,
      'vertical-pod-autoscaler': /^waiting for metrics-server: .*a wrong value/,
    });

    // One machine fewer means fewer replicas, and StorageClass parameters are immutable.
    const fewer = { ...broken, machines: broken.machines.slice(0, 2) };
    expect((await diffPlatform(fewer, client)).filter(({ change }) => change === 'refuse')).toMatchObject([
      { object: 'StorageClass replicated', why: expect.stringMatching(/parameters: (Forbidden|Invalid)/) as string },
    ]);

    const fixed = rackOf({ with: more.slice(0, 2) }, source);
    const differences = (await diffPlatform(fixed, client)).map(({ layer, change, field = '' }) =>
      `${change} ${layer} ${field}`.trim(),
    );
    expect([...new Set(differences)]).toEqual([
      'change metrics-server spec.values.refuse',
      'add vertical-pod-autoscaler',
      ...['remove haproxy', 'leave kubevirt', 'leave kubevirt-config'],
    ]);
    const chart = { ...metallb.chart!, version: '99.0.0' };
    await mirror.server.pushChart('charts/metallb', chart.version, stubChart('metallb', chart));
    await mirror.server.commit(
      'minimal',
      treeOf(fixed, (text) => text.replace(`tag: ${metallb.chart!.version}`, `tag: ${chart.version}`)),
    );
    await cluster.fetchNow(source);
    await expectNotReady(fixed, client);
    await vi.waitFor(async () => {
      expect(await client.get('v1', 'ConfigMap', 'metallb-given', 'metallb-system')).toMatchObject({
        data: { version: '99.0.0' },
      });
      expect(await client.list('apps/v1', 'Deployment', 'haproxy')).toEqual([]);
      expect(await diffPlatform(fixed, client)).toMatchObject([
        { layer: 'metallb', field: 'spec.ref.tag', runs: '99.0.0' },
      ]);
    }, soon);
    expect(await client.get('kubevirt.io/v1', 'KubeVirt', 'kubevirt', 'kubevirt')).toBeDefined();
    expect(await client.get('v1', 'Namespace', 'haproxy')).toMatchObject({ status: { phase: 'Active' } });
    expect(await client.get(...helmRelease, 'metallb', 'flux-system')).not.toHaveProperty('spec.values.once');
    await expectOneManager(fixed, client);
  });

  it('install the cluster agent before its Rack, and revert the Rack but no pause, lock, retry or approval', async () => {
    const { client, ...cluster } = await startEmptyCluster(programs, opened);
    await Promise.all([cluster.giveNetwork(), client.apply(talosAccountDefinition)]);
    const source = git('agent');
    const commit = async (version: string) => {
      const text = rackText({
        talos: { version },
        flux: { manifest: 'install.yaml', source },
        platform: { profile: 'none' },
        cluster: { cni: 'flannel' },
        secrets: { recipients: [`age1${'q'.repeat(58)}`] },
        clusterAgent: { image: 'registry.example/rackwright:1', level: 'manage' },
      });
      const { spec } = await loadRackFile({ file: 'rack.yaml', text, directory: '/git' }, new MemoryFiles());
      await mirror.server.commit('agent', treeOf(spec));
      return spec;
    };
    const installed = await commit('v1.13.8');
    expect(await faultsOf(await cluster.up(installed))).toEqual([]);
    await expectOneManager(installed, client);

    const metadata = { name: 'lab', namespace: rackwrightNamespace };
    const annotations = { [operationAnnotations.approve]: 'hash', [operationAnnotations.retry]: '1' };
    await client.apply({ apiVersion: agentApiVersion, kind: 'Operation', metadata: { ...metadata, annotations } });
    await client.change({
      apiVersion: agentApiVersion,
      kind: 'Rack',
      metadata,
      spec: { clusterAgent: { level: 'watch' } },
    });
    const [store, files] = [stateStore((use) => use(client)), new MemoryFiles()];
    for (const request of [{ order: 'pause' }, { order: 'lock', machine: 'cp-1', reason: 'busy' }] as const)
      await issueControlRequest('/', request, { files, clock: nodeClock });
    await syncControl(store, { stateDirectory: '/' }, files);

    const changed = await commit('v1.13.9');
    await cluster.fetchNow(source);
    await expect
      .poll(() => client.get(agentApiVersion, 'Rack', 'lab', rackwrightNamespace), soon)
      .toMatchObject({ spec: { talos: { version: 'v1.13.9' }, clusterAgent: { level: 'manage' } } });
    await expectNotReady(changed, client);
    expect(await client.get(agentApiVersion, 'Operation', 'lab', rackwrightNamespace)).toMatchObject({
      metadata: { annotations },
    });
    expect(Object.values((await readSharedControl(store)).requests)).toMatchObject([
      { order: 'pause' },
      { order: 'lock' },
    ]);
  });
});
