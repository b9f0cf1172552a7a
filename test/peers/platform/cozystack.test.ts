import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import { connectKube, diffPlatform, type KubeClient, type KubeObject, readPlatform } from '../../../cluster/index.ts';
import { type KubeTransport, openTransport } from '../../../cluster/kube/wire/kube-transport.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { handOffPlan } from '../../../installer/hand-off/hand-off-plan.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { createKubeCredentials } from '../../fakes/kube-credentials.ts';
import { mentions } from '../../fakes/mentions.ts';
import { runSteps } from '../flux-controllers/run-hand-off.ts';
import { buildControlPlane } from '../kube-apiserver/build-control-plane.ts';
import { startControlPlane } from '../kube-apiserver/start-control-plane.ts';
import { markReady } from './simulate-readiness.ts';
import { soon } from './start-empty-cluster.ts';
import { definitions } from './stub-charts.ts';

const opened = new AsyncDisposableStack();
let client: KubeClient;
let transport: KubeTransport;
beforeAll(async () => {
  const credentials = await createKubeCredentials();
  const server = await startControlPlane(await buildControlPlane(), credentials);
  opened.defer(() => server.stop());
  const kubeconfig = await credentials.kubeconfig(server.port);
  client = opened.adopt(connectKube(kubeconfig), (one) => one.close());
  transport = opened.adopt(openTransport(kubeconfig), (one) => one.close());
  await vi.waitUntil(() => client.readyz().catch(() => false), soon);
});
afterAll(() => opened.disposeAsync());

const namespace = 'cozy-system';
const space = (name: string) => ({ apiVersion: 'v1', kind: 'Namespace', metadata: { name } });
const cozy = (kind: string, name: string) => ({
  apiVersion: 'cozystack.io/v1alpha1',
  kind,
  metadata: { name: `cozystack.${name}` },
});
const release = (name: string, of?: string, needs: string[] = []): KubeObject => ({
  apiVersion: 'helm.toolkit.fluxcd.io/v2',
  kind: 'HelmRelease',
  metadata: { name, namespace, labels: of === undefined ? {} : { 'cozystack.io/package': `cozystack.${of}` } },
  spec: {
    interval: '5m',
    chartRef: { kind: 'ExternalArtifact', name },
    dependsOn: needs.map((need) => ({ name: need, namespace })),
  },
});
const make = (object: KubeObject) => vi.waitFor(() => client.apply(object), soon);
const ready = (object: KubeObject) =>
  markReady(
    object,
    { ...object, condition: 'Ready' },
    transport,
    object.kind === 'HelmRelease' ? { observedGeneration: 1 } : {},
  );
const up = (spec: RackSpec) =>
  runSteps(handOffPlan({ spec, kube: (use) => use(client), manifest: [space(namespace)], run: 'a', after: [] }));
const rack = rackWith({
  profile: 'cozystack',
  without: ['velero'],
  values: { cozystack: { publishing: { host: 'lab.example' } } },
});

it('hands off to a simulated Cozystack operator with real CRDs, and is done only when the last release is ready', async () => {
  const { waitsFor, result } = up(rack);
  await waitsFor(/^PackageSource cozystack.cozystack-platform/);
  for (const one of definitions.filter(({ metadata }) => /^(package|helmrelease)/.test(metadata.name))) await make(one);
  await make(cozy('PackageSource', 'cozystack-platform'));
  await waitsFor(/^Package cozystack.cozystack-platform/);
  const [wanted] = await client.list('cozystack.io/v1alpha1', 'Package');
  const values = {
    publishing: { host: 'lab.example', apiServerEndpoint: 'https://10.0.0.10:6443' },
    bundles: { disabledPackages: ['cozystack.velero'] },
  };
  expect(wanted?.['spec']).toMatchObject({ variant: 'isp-full', components: { platform: { values } } });

  await ready(wanted!);
  await waitsFor(/HelmRelease cozy-system\/cozystack-platform/);
  const networking = await make(cozy('Package', 'networking'));
  await ready(await make(release('cozystack-platform', 'cozystack-platform')));
  await waitsFor(/^1\D+2\D+Package cozystack.networking/);
  const [cilium, ovn] = [
    await make(release('cilium', 'networking')),
    await make(release('kubeovn', 'networking', ['cilium'])),
  ];
  await make(release('of-a-tenant'));
  await ready(networking);
  expect((await readPlatform(rack, client))[1]?.says).toMatch(mentions('cozy-system/cilium'));
  await ready(cilium);
  await waitsFor(/^2\D+3\D+HelmRelease cozy-system\/kubeovn/);
  await ready(ovn);
  expect((await result).failed).toEqual([]);
  expect(await diffPlatform(rack, client)).toEqual([]);
  expect(await diffPlatform(rackWith({ profile: 'cozystack' }), client)).toHaveLength(2);
});

it.each([
  ['cozy-fluxcd', rackWith({})],
  ['flux-system', rack],
])('does not install a second Flux beside the one in %s', async (other, spec) => {
  await make(space(other));
  expect(await up(spec).result).toMatchObject({ done: [], failed: [{ fault: { code: 'installer/other-flux' } }] });
});
