import { readFileSync } from 'node:fs';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodeNetwork } from '../../../bin/adapters/host/node-network.ts';
import { openHttp } from '../../../bin/adapters/sockets/http/open-http.ts';
import { fetchHttp } from '../../../bin/adapters/sockets/http/request-http.ts';
import { runCli } from '../../../bin/run-cli.ts';
import { loadRack } from '../../../bin/session/rack/load-rack.ts';
import { kubeStateMetrics } from '../../../cluster/catalog/kube-state-metrics/kube-state-metrics.ts';
import { multus } from '../../../cluster/catalog/multus/multus.ts';
import { type Artifact, chartMediaType, digList, digText } from '../../../cluster/index.ts';
import { digestOf, encodeArtifact } from '../../../installer/artifact/encode-artifact.ts';
import { pushArtifact } from '../../../installer/index.ts';
import { parseReference } from '../../../installer/preflight/probes/probe-image.ts';
import { rackText } from '../../catalog/rack-text.ts';
import { CliWorld } from '../../fakes/cli-world.ts';
import { buildFlux, type FluxPrograms } from '../flux-controllers/build-flux.ts';
import { buildControlPlane } from '../kube-apiserver/build-control-plane.ts';
import { startEmptyCluster } from './start-empty-cluster.ts';
import { login, loginSecret, startRegistry } from './start-registry.ts';
import { workload } from './stub-charts.ts';

const opened = new AsyncDisposableStack();
let programs: FluxPrograms;
beforeAll(async () => {
  programs = await buildFlux();
  await buildControlPlane();
});
afterAll(() => opened.disposeAsync());

const [image, multusImage] = [kubeStateMetrics.images.join(), multus.images.join()];
const withTag = (reference: string, tag: string) => reference.replace(/[^:]+$/, tag);
const running = (name: string, images: readonly string[]) =>
  JSON.stringify(workload('Deployment', name, 'kube-system', {}, images));

/** Sets up an operator with a rack of these components, and an empty registry that mirrors everything. */
async function operator(components: readonly string[]) {
  const host = await startRegistry(opened);
  const body = Buffer.from(running('of-manifest', [withTag(multusImage, 'snapshot-thick')]));
  const web = await nodeNetwork.serveHttp({ address: '127.0.0.1', port: 0 }, async () => ({
    status: 200,
    headers: {},
    body,
  }));
  opened.defer(() => web.close());
  const access = { insecure: true, secret: 'registry' };
  const source = { charts: `oci://${host}/charts`, manifests: `http://127.0.0.1:${web.local.port}`, ...access };
  const rack = rackText({
    registries: { mirrors: { '*': { endpoints: [`http://${host}`], fallback: false } } },
    flux: {
      manifest: 'install.yaml',
      source: { kind: 'OCIRepository', url: `oci://${host}/fleet`, tag: 'main', ...access },
    },
    platform: { profile: 'none', with: components, source, pins: { file: 'pins.yaml' } },
  }).replace('name: cp-1', 'name: n-1');
  const world = new CliWorld();
  const env = { ...world.env, RACKWRIGHT_REGISTRY_USER: login.user, RACKWRIGHT_REGISTRY_PASSWORD: login.password };
  Object.assign(world, { fetchHttp, openHttp, env });
  const files = { rack, pins: '', install: readFileSync('simulator/flux-install.yaml', 'utf8') };
  for (const [name, text] of Object.entries(files))
    await world.files.writeAtomically(`/work/${name}.yaml`, text, 0o644);
  const run = async (...words: string[]) => {
    Object.assign(world.said, { out: '', err: '' });
    return `${await runCli(['platform', ...words], world)} ${world.said.out}${world.said.err}`;
  };
  const listed = async () => (JSON.parse((await run('images', '-o', 'json')).slice(2)) as { items: Artifact[] }).items;
  /**
   * Pushes a chart that runs these images under every name. It also serves as each image, which is never unpacked.
   * Returns the digests.
   */
  const fill = async (images: readonly string[]) => {
    const digests = new Map<string, string>();
    for (const { from } of (await listed()).filter(({ kind }) => kind !== 'manifest')) {
      const { repository, version: tag } = parseReference(from.replace('oci://', ''));
      const chart = await chartOf(tag, running('of-chart', images));
      const options = { url: `oci://${host}/${repository}`, tag, insecure: true, login, prune: true };
      await pushArtifact(chart, options, openHttp, new AbortController().signal);
      digests.set(from, chart.manifest.digest);
    }
    return digests;
  };
  return { host, world, run, listed, fill, pins: () => world.files.readText('/work/pins.yaml') };
}

async function chartOf(version: string, template: string) {
  const files = { 'a/Chart.yaml': `apiVersion: v2\nname: a\nversion: ${version}\n`, 'a/templates/a.yaml': template };
  const made = await encodeArtifact(new Map(Object.entries(files).map(([path, text]) => [path, Buffer.from(text)])));
  const bytes = Buffer.from(Buffer.from(made.manifest.bytes).toString().replace(made.layer.mediaType, chartMediaType));
  return { ...made, manifest: { ...made.manifest, bytes, digest: digestOf(bytes) } };
}

describe('rackwright platform pin, with a real registry', () => {
  it('pins everything by digest, and the real Flux installs those digests after every tag has moved', async () => {
    const { host, world, run, listed, fill, pins } = await operator([kubeStateMetrics.id, multus.id]);
    expect(await run('pin', '--trust')).toMatch(/^2 [^]* 404/);
    const digests = await fill([image, withTag(image, 'own')]);
    expect(await run('pin', '--trust')).toMatch(/^0 /);
    const before = await pins();
    for (const { from, digest, isFetchedByDigest } of await listed()) {
      expect(digest, from).toMatch(/^sha256:/);
      if (!isFetchedByDigest) expect(before).toContain(`${from}: ${digests.get(from) ?? 'sha256:'}`);
    }

    await fill(['intruder']);
    expect(await run('pin', '--trust')).toMatch(/^3 [^]*installer\/digest-changed/);
    expect(world.said.err).toContain(image);
    expect(await pins()).toBe(before);

    expect(await run('push')).toMatch(/^0 /);
    const { client, ...cluster } = await startEmptyCluster(programs, opened);
    for (const one of loginSecret(host)) await client.apply(one);
    await cluster.giveNetwork();
    const { spec } = (await loadRack('rack.yaml', {}, world)).rackFile;
    expect((await (await cluster.up(spec)).result).failed).toEqual([]);
    const imagesOf = async (name: string) =>
      digList(
        await client.get('apps/v1', 'Deployment', name, 'kube-system'),
        'spec',
        'template',
        'spec',
        'containers',
      ).map((one) => digText(one, 'image'));
    expect(await imagesOf('of-chart')).toEqual([`${image}@${digests.get(image)!}`, withTag(image, 'own')]);
    expect(await imagesOf('of-manifest')).toEqual([`${multusImage}@${digests.get(multusImage)!}`]);
  });

  it('rejects a mirrored chart that differs from the upstream release', async () => {
    const { run, fill, pins } = await operator(['haproxy']);
    await fill(['intruder']);
    expect(await run('pin')).toMatch(/^3 [^]*charts\/haproxy[^]*released/);
    expect(await pins()).toBe('');
  });
});
