import { expect, it } from 'vitest';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { platformLayers } from '../delivery/layers.ts';
import { platformArtifacts } from '../delivery/platform-artifacts.ts';
import { renderTree } from '../delivery/render-tree.ts';
import { catalog } from './catalog.ts';
import { versionOf } from './component-version.ts';
import { selectComponents } from './select-components.ts';

it("renders and lists the chart version from the rack file, without the catalog's digest", () => {
  const rack = rackWith({ with: ['postgres-operator'], versions: { 'postgres-operator': '0.27.1' } });
  const layer = platformLayers(rack).find(({ id }) => id === 'postgres-operator');
  expect(layer?.objects.find(({ kind }) => kind === 'HelmChart')).toHaveProperty('spec.version', '0.27.1');
  const chart = platformArtifacts(rack, []).find(
    (one) => one.kind === 'chart' && one.component === 'postgres-operator',
  );
  expect(chart?.reference).toMatch(/:0\.27\.1$/);
  expect(chart).not.toHaveProperty('digest');
});

it.each([
  ['kubevirt', 'v1.8.4', '/download/v1.8.4/kubevirt-operator.yaml', 'quay.io/kubevirt/virt-launcher:v1.8.4'],
  ['rabbitmq-operator', '2.21.1', '/v2.21.1/cluster-operator.yml', 'ghcr.io/rabbitmq/cluster-operator:2.21.1'],
  ['multus', 'v4.2.4', 'newTag: v4.2.4-thick', 'ghcr.io/k8snetworkplumbingwg/multus-cni:v4.2.4-thick'],
  ['kamaji', '26.8.2-edge', 'ref:\n    tag: 26.8.2-edge', 'clastix/kamaji:26.8.2-edge'],
  ['cilium', '1.19.5', 'version: 1.19.5', 'quay.io/cilium/cilium:v1.19.5'],
  ['cluster-api', '0.19.0', 'version: 0.19.0', 'registry.k8s.io/cluster-api/cluster-api-controller:v1.10.1'],
  ['redis-operator', '3.3.0', 'https://spotahome.github.io', 'quay.io/spotahome/redis-operator:v1.3.0-rc1'],
])('renders %s at %s and lists its images', (id, version, rendered, image) => {
  const rack = rackWith({ with: [id], versions: { [id]: version } });
  const files = renderTree(rack).filter(({ path }) => path.startsWith(`platform/${id}/`));
  const text = files.map((file) => file.text).join('');
  expect(text).toContain(rendered);
  expect(text).not.toContain(versionOf(catalog.find((one) => one.id === id)!));
  const listed = platformArtifacts(rack, []).find(({ reference }) => reference === image);
  expect(listed).toEqual({ kind: 'image', reference: image, from: image, component: id });
});

it.each(['network', 'ferretdb', 'unknown'])('refuses a version for %s', (id) => {
  const { problems } = selectComponents(rackWith({ versions: { [id]: '1.0.0' } }).platform, 'none');
  expect(problems.map(({ path }) => path)).toEqual([['platform', 'versions', id]]);
});

it('refuses a version range', () => {
  expect(() => rackWith({ versions: { cilium: '1.x' } })).toThrow(/"versions",\s+"cilium"/);
});
