import { expect, it } from 'vitest';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { platformLayers } from '../delivery/layers.ts';
import { platformArtifacts } from '../delivery/platform-artifacts.ts';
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

it.each(['kubevirt', 'kamaji', 'redis-operator', 'unknown'])('refuses a version for %s', (id) => {
  const { problems } = selectComponents(rackWith({ versions: { [id]: '1.0.0' } }).platform, 'none');
  expect(problems.map(({ path }) => path)).toEqual([['platform', 'versions', id]]);
});

it('refuses a version range', () => {
  expect(() => rackWith({ versions: { cilium: '1.x' } })).toThrow(/"versions",\s+"cilium"/);
});
