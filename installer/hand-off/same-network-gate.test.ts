import { expect, it } from 'vitest';
import { diffPlatform, type KubeClient, platformLayers } from '../../cluster/index.ts';
import { evaluateGates } from '../../core/plan/gate.ts';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { handOffPlan } from './hand-off-plan.ts';

const [plain, chained] = [rackWith({}), rackWith({ with: ['kube-ovn'] })];
const served = {
  kind: 'OCIRepository',
  url: 'oci://10.0.0.1:5000/platform',
  tag: 'main',
  path: './',
  served: true,
} as const;

function clientWith(running: RackSpec | undefined) {
  const objects = running === undefined ? [] : platformLayers(running).flatMap((layer) => layer.objects);
  const client: Partial<KubeClient> = {
    list: async (_version, kind) => objects.filter((one) => one.kind === kind),
    get: async () => undefined,
  };
  return client as KubeClient;
}

it.each([
  [
    'refuses to add Kube-OVN without a source',
    plain,
    chained,
    undefined,
    'platform/kube-ovn',
    'cluster/network-change',
  ],
  ['refuses to add it to a served platform', plain, chained, served, 'flux/hand-off', 'cluster/network-change'],
  ['refuses to remove it from a served platform', chained, plain, served, 'flux/hand-off', 'cluster/network-change'],
  ['installs it on a new cluster', undefined, chained, served, 'flux/hand-off', 'pass'],
  ['continues an install with it', chained, chained, undefined, 'platform/kube-ovn', 'pass'],
])('up %s', async (_what, running, wanted, source, stepId, expected) => {
  const spec = { ...wanted, flux: { manifest: 'install.yaml', ...(source && { source }) } } as RackSpec;
  const plan = handOffPlan({ spec, kube: (use) => use(clientWith(running)), manifest: [], run: '1', after: [] });
  const { gates = [] } = plan.find(({ id }) => id === stepId)!;
  const verdict = await evaluateGates(gates, undefined, new AbortController().signal);
  expect(verdict.kind === 'stop' ? verdict.fault.code : verdict.kind).toBe(expected);
});

it('platform diff shows the same refusal', async () => {
  expect(await diffPlatform(chained, clientWith(plain))).toContainEqual(
    expect.objectContaining({ layer: 'kube-ovn', change: 'refuse' }),
  );
});
