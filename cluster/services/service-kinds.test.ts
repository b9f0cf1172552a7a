import { describe, expect, it } from 'vitest';
import { allServiceObjects, allTemplateObjects, serviceAddresses } from '../../test/catalog/all-services.ts';
import { chartFacts } from '../../test/catalog/chart-facts.ts';
import { crdProblems } from '../../test/catalog/crd-problems.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { catalog } from '../catalog/catalog.ts';
import { dig, digList, digText, type KubeObject } from '../kube/kube-object.ts';
import { serviceKinds } from './service-kinds.ts';

const everything = { with: catalog.map(({ id }) => id), serviceAddresses };
const of = (objects: readonly KubeObject[], kind: string) => objects.filter((one) => one.kind === kind);

/** Built-in Kubernetes kinds. */
const builtIn = /^(v1|apps\/v1|policy\/v1|rbac\.authorization\.k8s\.io\/v1)$/;

describe.each([1, 2, 3, 5])('on %i nodes each service', (nodes) => {
  const objects = allServiceObjects(rackWith(everything, nodes));

  it('renders objects that match their CRDs', () => {
    const refused = objects
      .filter(({ apiVersion }) => !builtIn.test(apiVersion))
      .flatMap((one) => (crdProblems(one) ?? ['has no CRD']).map((problem) => `${one.kind} ${problem}`));
    expect(refused).toEqual([]);
    expect(of(objects, 'Kustomization')).toHaveLength(
      serviceKinds.length + serviceKinds.filter(({ first }) => first).length + 2,
    );
  });
});

describe('a service', () => {
  const objects = allServiceObjects(rackWith(everything));

  it('depends on its tenant and required components, and only on layers that exist', () => {
    const names = new Set(of(objects, 'Kustomization').map(({ metadata }) => metadata.name));
    const postgres = of(objects, 'Kustomization').find(({ metadata }) => metadata.name.includes('.postgres-'));
    const needs = digList(postgres, 'spec', 'dependsOn').map((one) => digText(one, 'name') ?? '');
    expect(needs).toEqual([expect.stringMatching(/^tenant-a+-b+$/), 'postgres-operator', 'storage']);
    expect(names.has(needs[0] ?? '')).toBe(true);
  });

  it('keeps running with its data when its folder is deleted', () => {
    const policies = of(objects, 'Kustomization').map((one) => dig(one, 'spec', 'deletionPolicy'));
    expect(new Set(policies)).toEqual(new Set(['Orphan']));
  });

  it('sets only values that its third-party chart defines', () => {
    const made = allTemplateObjects(rackWith(everything));
    const paths = of(made, 'HelmRelease').flatMap((release) => {
      const source = made[made.indexOf(release) - 1];
      const chart = digText(source, 'spec', 'chart') ?? '';
      return Object.entries(dig(release, 'spec', 'values') as object).flatMap(([key, value]) =>
        typeof value === 'object' ? Object.keys(value as object).map((inner) => [chart, key, inner]) : [[chart, key]],
      );
    });
    const values = paths.filter((path) => !path.join().includes('template-block'));
    expect(values.filter(([chart = '', ...path]) => !chartFacts(chart).hasValue(path))).toEqual([]);
    expect(paths).toEqual(
      expect.arrayContaining([
        ['nats', 'config', 'jetstream'],
        ['cilium', 'MTU'],
      ]),
    );
  });
});
