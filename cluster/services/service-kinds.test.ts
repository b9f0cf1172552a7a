import { describe, expect, it } from 'vitest';
import { chartFacts } from '../../test/catalog/chart-facts.ts';
import { problemsOf } from '../../test/catalog/definition-problems.ts';
import { everyOrder } from '../../test/catalog/every-order.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { catalog } from '../catalog/catalog.ts';
import { dig, digList, digText, type KubeObject } from '../kube/kube-object.ts';
import { serviceKinds } from './service-kinds.ts';

const everything = { with: catalog.map(({ id }) => id) };
const of = (objects: readonly KubeObject[], kind: string) => objects.filter((one) => one.kind === kind);

/** Kinds that every API server has. */
const builtIn = /^(v1|apps\/v1|policy\/v1|rbac\.authorization\.k8s\.io\/v1)$/;

describe.each([1, 2, 3, 5])('on %i nodes each service', (nodes) => {
  const objects = everyOrder(rackWith(everything, nodes));

  it('is made of objects that their definitions accept', () => {
    const refused = objects
      .filter(({ apiVersion }) => !builtIn.test(apiVersion))
      .flatMap((one) => (problemsOf(one) ?? ['has no definition']).map((problem) => `${one.kind} ${problem}`));
    expect(refused).toEqual([]);
    expect(of(objects, 'Kustomization')).toHaveLength(
      serviceKinds.length + serviceKinds.filter(({ first }) => first).length + 2,
    );
  });

  it('has names that still fit with what Flux and the operators put around them', () => {
    for (const { kind, metadata } of objects) {
      expect([kind, metadata.name, metadata.name.length <= 63]).toEqual([kind, metadata.name, true]);
    }
    expect(of(objects, 'Cluster').every(({ metadata }) => metadata.name.length <= 50)).toBe(true);
    const keepers = digList(of(objects, 'ClickHouseInstallation')[0], 'spec', 'configuration', 'zookeeper', 'nodes');
    // The StatefulSet has the same name, and 11 more characters in a label.
    for (const keeper of keepers) expect(digText(keeper, 'host')?.split('.')[0]?.length).toBeLessThanOrEqual(52);
    expect(keepers).toHaveLength(nodes === 1 ? 0 : nodes === 2 ? 1 : 3);
  });

  it('has no more copies than there are nodes for them', () => {
    const counts = objects.flatMap((one) => ['replicas', 'instances'].map((key) => dig(one, 'spec', key)));
    const asked = counts.filter((count) => typeof count === 'number');
    expect(Math.max(...asked)).toBe(Math.min(3, nodes));
  });
});

describe('a service', () => {
  const objects = everyOrder(rackWith(everything));

  it('waits for its tenant, for what makes it, and for nothing that is not there', () => {
    const names = new Set(of(objects, 'Kustomization').map(({ metadata }) => metadata.name));
    const postgres = of(objects, 'Kustomization').find(({ metadata }) => metadata.name.includes('.postgres-'));
    const needs = digList(postgres, 'spec', 'dependsOn').map((one) => digText(one, 'name') ?? '');
    expect(needs).toEqual([expect.stringMatching(/^tenant-a+-b+$/), 'postgres-operator', 'storage']);
    expect(names.has(needs[0] ?? '')).toBe(true);
  });

  it('stays when its folder is deleted, with its data', () => {
    const policies = of(objects, 'Kustomization').map((one) => dig(one, 'spec', 'deletionPolicy'));
    expect(new Set(policies)).toEqual(new Set(['Orphan']));
  });

  it('of a chart sets only values that the chart has', () => {
    const paths = of(objects, 'HelmRelease').flatMap((release) => {
      const source = of(objects, 'HelmChart').find(({ metadata }) => metadata.name === release.metadata.name);
      const chart = digText(source, 'spec', 'chart') ?? '';
      return Object.entries(dig(release, 'spec', 'values') as object).flatMap(([key, value]) =>
        typeof value === 'object' ? Object.keys(value as object).map((inner) => [chart, key, inner]) : [[chart, key]],
      );
    });
    expect(paths.filter(([chart = '', ...path]) => !chartFacts(chart).hasValue(path))).toEqual([]);
    expect(paths).toEqual(
      expect.arrayContaining([
        ['nats', 'config', 'jetstream'],
        ['cilium', 'MTU'],
      ]),
    );
  });
});
