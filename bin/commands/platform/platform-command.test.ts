import { createHash } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { Readable } from 'node:stream';
import { expect, it } from 'vitest';
import { certManager } from '../../../cluster/catalog/cert-manager/cert-manager.ts';
import { metallb } from '../../../cluster/catalog/metallb/metallb.ts';
import { objectstorageController } from '../../../cluster/catalog/objectstorage-controller/objectstorage-controller.ts';
import { releasedImages } from '../../../cluster/catalog/released-images.ts';
import type { Artifact } from '../../../cluster/index.ts';
import type { HttpDownloadCall } from '../../../core/ports.ts';
import { rackText } from '../../../test/catalog/rack-text.ts';
import { CliWorld } from '../../../test/fakes/cli-world.ts';
import { mentions } from '../../../test/fakes/mentions.ts';
import { runCli } from '../../run-cli.ts';

const [aa, cc] = ['a'.repeat(64), 'c'.repeat(64)];
const index = `entries: { cert-manager: [{ version: v9, digest: bb }, { version: v1.21.1, digest: ${aa} }], metrics-server: [{ version: 3.12.2, digest: ${aa} }] }`;

/** A fixture in which every image, chart and manifest differs from its upstream release. */
async function worldWith(manifest: string, platform: object = { profile: 'full' }) {
  const world = Object.assign(new CliWorld(), {
    fetchHttp: async () => ({ status: 200, headers: { 'docker-content-digest': `sha256:${cc}` }, text: '' }),
    openHttp: async ({ url }: HttpDownloadCall) => ({
      status: 200,
      body: Readable.from([url.endsWith('/index.yaml') ? index : 'file']),
    }),
  });
  await world.files.writeAtomically('/work/rack.yaml', rackText({ platform }), 0o644);
  await world.files.writeAtomically('/work/install.yaml', manifest, 0o644);
  return world;
}

it('includes Flux in the mirror list, and resolves digests that are not in the catalog', async () => {
  const world = await worldWith(readFileSync('simulator/flux-install.yaml', 'utf8'));
  expect(await runCli(['platform', 'images', '--resolve', '-o', 'json'], world)).toBe(0);
  const { items } = JSON.parse(world.said.out) as { items: Artifact[] };
  expect(items.map(({ component, kind, digest = '-' }) => `${component} ${kind} ${digest}`)).toEqual(
    expect.arrayContaining([
      `flux image sha256:${cc}`,
      `cert-manager chart sha256:${certManager.chart!.digest!}`,
      `metallb image sha256:${releasedImages[metallb.images[0]!]!}`,
      `rabbitmq-operator manifest sha256:${createHash('sha256').update('file').digest('hex')}`,
      `objectstorage-controller manifest sha1:${objectstorageController.manifest!.commit!}`,
      `service/postgres image sha256:${cc}`,
      'cluster-api provider -',
    ]),
  );
});

it('pins no chart, manifest or image that differs from its release unless trusted, and skips commit-pinned sources', async () => {
  const world = await worldWith(readFileSync('simulator/flux-install.yaml', 'utf8'), {
    profile: 'none',
    with: ['kamaji', 'objectstorage-controller', 'gateway-api', 'metrics-server'],
    pins: { file: 'pins.yaml' },
  });
  await world.files.writeAtomically('/work/pins.yaml', '', 0o644);
  const pins = () => world.files.readText('/work/pins.yaml');
  expect(await runCli(['platform', 'pin'], world)).toBe(3);
  expect(world.said.err).toMatch(mentions('cert-manager:v1.21.1', `sha256:${aa}`));
  for (const differing of ['experimental-install.yaml', 'metrics-server:v0.7.2'])
    expect(world.said.err).toContain(differing);
  expect(await pins()).toBe('');

  expect(await runCli(['platform', 'pin', '--trust'], world)).toBe(0);
  expect(world.said.out).toMatch(mentions('cert-manager:v1.21.1'));
  expect(await pins()).toContain(`cert-manager:v1.21.1: sha256:${aa}`);
  expect(await pins()).not.toContain('github.com/clastix');
  expect(await runCli(['platform', 'pin'], world)).toBe(0);
});

it('does not mistake the Cozystack installer for Flux', async () => {
  const world = await worldWith('{ apiVersion: apps/v1, kind: Deployment, metadata: { name: cozystack-operator } }');
  expect(await runCli(['platform', 'images'], world)).toBe(4);
  expect(world.said.err).toContain('installer/manifest-of-other-profile');
});

it.each([
  ['v2.7.5', 'v2.7.5'],
  ['v2.10.0', 'kustomize-controller'],
])('refuses the source-controller of Flux %s alone, naming %s', async (version, why) => {
  const metadata = { name: 'source-controller', labels: { 'app.kubernetes.io/version': version } };
  const world = await worldWith(JSON.stringify({ apiVersion: 'apps/v1', kind: 'Deployment', metadata }));
  expect(await runCli(['platform', 'images'], world)).toBe(4);
  expect(world.said.err.replaceAll(/\s+/g, ' ')).toContain(why);
});

it('refuses a rack file whose pin file is missing instead of falling back to tags', async () => {
  const world = new CliWorld();
  const text = rackText({ platform: { profile: 'minimal', pins: { file: 'pins.yaml' } } });
  await world.files.writeAtomically('/work/rack.yaml', text, 0o644);
  expect(await runCli(['platform', 'render'], world)).toBe(4);
  expect(world.said.err).toMatch(mentions('platform.pins.file', 'pins.yaml'));
});

it.each([
  ['minimal', 'full', 'adds'],
  ['full', 'minimal', 'removes'],
])('refuses to render %s into %s without --replace-network', async (before, after, verb) => {
  const world = await worldWith('', { profile: before });
  const render = (...flags: string[]) => runCli(['platform', 'render', '--to', 'fleet', ...flags], world);
  expect(await render()).toBe(0);
  await world.files.writeAtomically('/work/rack.yaml', rackText({ platform: { profile: after } }), 0o644);
  const written = [...world.files.contents];
  expect(await render()).toBe(3);
  expect(world.said.err).toContain(`${verb} kube-ovn`);
  expect([...world.files.contents]).toEqual(written);
  expect(await render('--replace-network')).toBe(0);
  expect(await render()).toBe(0);
});
