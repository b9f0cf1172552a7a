import { describe, expect, it } from 'vitest';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { allTemplateObjects } from '../../test/catalog/all-services.ts';
import { chartFacts } from '../../test/catalog/chart-facts.ts';
import { crdProblems } from '../../test/catalog/crd-problems.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { cozystackPackage } from '../cozystack/cozystack-package.ts';
import { chartObjects } from '../delivery/chart-objects.ts';
import { platformLayers } from '../delivery/layers.ts';
import { dig, type KubeObject } from '../kube/kube-object.ts';
import { catalog } from './catalog.ts';
import type { Chart, Component, Manifest } from './component.ts';
import { flux } from './flux/flux.ts';
import { kamaji } from './kamaji/kamaji.ts';
import { platformFacts } from './platform-facts.ts';
import { releasedImages } from './released-images.ts';
import { template } from './template/template.ts';

const everything = rackWith({ with: catalog.map(({ id }) => id), serviceAddresses: ['10.0.0.200-10.0.0.220'] });
const racks: readonly (readonly [string, RackSpec])[] = [1, 2, 3, 9].map((nodes) => [
  `${nodes} nodes`,
  { ...everything, machines: rackWith({}, nodes).machines },
]);
const withSource = catalog.filter(({ chart, manifest }) => (chart ?? manifest) !== undefined);

/** Lists the path of every value that is set. A list counts as one value. */
const leavesOf = (values: unknown, path: readonly string[] = []): (readonly string[])[] =>
  typeof values === 'object' && values !== null && !Array.isArray(values) && Object.keys(values).length > 0
    ? Object.entries(values).flatMap(([key, value]) => leavesOf(value, [...path, key]))
    : [path];

/** Built-in Kubernetes kinds. */
const builtIn = /^(v1|apps\/v1|storage\.k8s\.io\/v1|rbac\.authorization\.k8s\.io\/v1) /;

describe('the catalog', () => {
  it('has each component once, in a folder named after it', async () => {
    for (const { id } of catalog) {
      const module = (await import(`./${id}/${id}.ts`)) as Record<string, unknown>;
      expect(Object.values(module)).toContain(catalog.find((one) => one.id === id));
    }
    expect(new Set(catalog.map(({ id }) => id)).size).toBe(catalog.length);
  });

  it('has a template that is a valid component', () => {
    const facts = platformFacts(everything, catalog);
    const release = chartObjects(template, template.chart!, template.values!(facts), facts);
    expect([...release, ...template.config!(facts)].flatMap(crdProblems)).toEqual([]);
    expect(catalog.map(({ id }) => id)).toEqual(expect.arrayContaining([...template.needs!, ...template.after!]));
  });

  it.each(withSource.map((one) => [one.id, one] as const))(
    'sets only values that the chart of %s defines',
    (id, component) => {
      const { hasValue } = chartFacts(id);
      for (const [, rack] of racks) {
        const values = leavesOf(component.values?.(platformFacts(rack, catalog)) ?? {});
        expect(values.filter((path) => path.length > 0 && !hasValue(path))).toEqual([]);
      }
    },
  );

  it('sets only values that the Cozystack platform chart defines', () => {
    const values = leavesOf(
      dig(cozystackPackage(rackWith({ profile: 'cozystack' })), 'spec', 'components', 'platform', 'values'),
    );
    expect(values).toContainEqual(['networking', 'podGateway']);
    expect(values.filter((path) => !chartFacts('cozystack').hasValue(path))).toEqual([]);
  });

  it('keeps components whose CRDs tenants use, because deleting a CRD deletes its objects', () => {
    const groups = allTemplateObjects(everything).map(({ apiVersion }) => apiVersion.split('/')[0] ?? '');
    const defining = withSource.filter(({ id }) =>
      chartFacts(id).objects.some(
        ({ kind, name }) => kind === 'CustomResourceDefinition' && groups.some((group) => name.endsWith(`.${group}`)),
      ),
    );
    expect(defining.map(({ id }) => id)).toContain('kubevirt');
    expect(defining.filter(({ isRetained }) => !isRetained).map(({ id }) => id)).toEqual([]);
  });

  it('detects a value that a chart does not define', () => {
    expect(chartFacts('cilium').hasValue(['kubeProxyReplacment'])).toBe(false);
    expect(chartFacts('cilium').hasValue(['operator', 'replicas'])).toBe(true);
  });

  it.each(withSource.map((one) => [one.id, one] as const))('pins the version and lists the images of %s', (id, one) => {
    const { version, images } = chartFacts(id);
    expect((one.chart ?? one.manifest)?.version).toBe(version);
    expect([...one.images]).toEqual(expect.arrayContaining([...images]));
  });

  it('has a digest or commit for every chart and manifest except those whose digest is not known', () => {
    const isKnown = (source: Chart | Manifest | undefined) =>
      source === undefined || /^[0-9a-f]{64}$/.test(source.digest ?? '') || /^[0-9a-f]{40}$/.test(source.commit ?? '');
    const lacking = [flux as Component, ...catalog].filter(
      ({ chart, manifest }) => !isKnown(chart) || !isKnown(manifest),
    );
    expect(lacking.map(({ id }) => id).toSorted()).toEqual([
      'etcd-operator',
      'grafana',
      'kube-prometheus',
      'kube-state-metrics',
      'linstor',
      'node-exporter',
      'rabbitmq-operator',
      'rabbitmq-topology',
      'redis-operator',
    ]);
  });

  it('pins git sources by commit, because a tag can move', () => {
    const layers = platformLayers(everything);
    const inGit = layers.flatMap(
      ({ manifest }) => manifest?.url.match(/^.*(raw\.githubusercontent|\?ref=).*$/)?.[0] ?? [],
    );
    expect(inGit).not.toEqual([]);
    for (const url of inGit) expect(url).toMatch(/[/=][0-9a-f]{40}(\/|$)/);
    const repositories = layers.flatMap(({ objects }) => objects).filter(({ kind }) => kind === 'GitRepository');
    expect(repositories.map((one) => dig(one, 'spec', 'ref'))).toEqual([{ commit: kamaji.chart?.commit }]);
  });

  it('has release digests only for images that are in use', () => {
    expect(catalog.flatMap(({ images }) => images)).toEqual(expect.arrayContaining(Object.keys(releasedImages)));
    for (const digest of Object.values(releasedImages)) expect(digest).toMatch(/^[0-9a-f]{64}$/);
  });

  it.each(withSource.map((one) => [one.id, one] as const))(
    'gives the namespace of %s a Pod Security level that admits its pods',
    (id, one) => {
      const isPrivileged = one.namespace?.privileged ?? one.namespace?.name === 'kube-system';
      expect(isPrivileged || !chartFacts(id).needsPrivileged).toBe(true);
    },
  );

  it.each(racks)('renders objects that match their CRDs, on %s', (_, rack) => {
    const objects = platformLayers(rack).flatMap((layer) => layer.objects);
    const refused = objects.flatMap((object: KubeObject) => {
      const kind = `${object.apiVersion} ${object.kind}`;
      if (builtIn.test(kind)) return [];
      return (crdProblems(object) ?? [`there is no CRD for ${kind}`]).map((problem) => `${kind} ${problem}`);
    });
    expect(refused).toEqual([]);
  });

  it('uses only the cluster domain from the rack file', () => {
    const text = JSON.stringify(
      platformLayers({ ...everything, cluster: { ...everything.cluster, dnsDomain: 'x.y' } }),
    );
    expect(text).toContain('x.y');
    expect(text).not.toMatch(/cluster\.local|cozy\.local/);
  });
});
