import { describe, expect, it } from 'vitest';
import { parseAllDocuments } from 'yaml';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { crdProblems } from '../../test/catalog/crd-problems.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { catalog } from '../catalog/catalog.ts';
import { ferretdbImages } from '../catalog/ferretdb/ferretdb-objects.ts';
import { dig, digList, type KubeObject } from '../kube/kube-object.ts';
import { serviceCharts } from '../services/chart/service-charts.ts';
import { renderTree } from './render-tree.ts';

const objectsIn = (text: string) => parseAllDocuments(text).map((one) => one.toJS() as KubeObject);
const withoutCharts = (rack: RackSpec) => renderTree(rack).filter(({ path }) => !path.startsWith('platform/charts'));
const treeOf = (platform: object, nodes?: number) =>
  new Map(withoutCharts(rackWith(platform, nodes)).map(({ path, text }) => [path, objectsIn(text)]));
const released = (tree: ReturnType<typeof treeOf>, id: string) =>
  tree.get(`platform/${id}/objects.yaml`)?.find(({ kind }) => kind === 'HelmRelease');

describe('renderTree', () => {
  it('is empty without a platform', () => {
    expect(renderTree(rackWith({ profile: 'none' }))).toEqual([]);
  });

  it('parses the same as YAML 1.1, which Flux uses', () => {
    for (const { path, text } of withoutCharts(rackWith({ profile: 'full', values: { cilium: { mode: 'off' } } }))) {
      const read = parseAllDocuments(text, { version: '1.1' }).map((one) => one.toJS() as unknown);
      expect(read, path).toEqual(objectsIn(text));
    }
  });

  it('has a valid Kustomization for each folder, in dependency order', () => {
    const tree = treeOf({});
    const layers = tree.get('platform/layers.yaml') ?? [];
    const names = layers.map(({ metadata }) => metadata.name);
    for (const [at, layer] of layers.entries()) {
      expect(crdProblems(layer)).toEqual([]);
      expect(tree.has(`${String(dig(layer, 'spec', 'path')).slice(2)}/kustomization.yaml`)).toBe(true);
      const needs = digList(layer, 'spec', 'dependsOn').map((one) => dig(one, 'name'));
      expect(names.slice(0, at)).toEqual(expect.arrayContaining(needs));
    }
    expect(names).toHaveLength([...tree.keys()].filter((path) => path.endsWith('/kustomization.yaml')).length - 1);
  });

  it('waits for the config layer of a dependency, not only its install', () => {
    const layers = treeOf({}).get('platform/layers.yaml') ?? [];
    const linstor = layers.find(({ metadata }) => metadata.name === 'linstor');
    expect(dig(linstor, 'spec', 'dependsOn')).toContainEqual({ name: 'cert-manager-config' });
  });

  it('uses the path of the Flux source', () => {
    const rack = rackWith({});
    const flux = { ...rack.flux!, source: { ...rack.flux!.source!, path: './clusters/lab/' } };
    const layers = renderTree({ ...rack, flux }).find(({ path }) => path === 'platform/layers.yaml')?.text;
    expect(layers).toContain('path: ./clusters/lab/platform/cilium\n');
  });

  it('merges operator values over the defaults', () => {
    const values = { cilium: { hubble: { enabled: true }, ipam: { mode: 'cluster-pool' } } };
    expect(released(treeOf({ values }), 'cilium')).toMatchObject({
      spec: { values: { kubeProxyReplacement: true, hubble: { enabled: true }, ipam: { mode: 'cluster-pool' } } },
    });
  });

  it('requests no more replicas than there are nodes', () => {
    const copies = (nodes: number) => {
      const classes = treeOf({}, nodes).get('platform/linstor-config/objects.yaml') ?? [];
      const parameters = dig(
        classes.find(({ metadata }) => metadata.name === 'replicated'),
        'parameters',
      );
      return [dig(parameters, 'linstor.csi.linbit.com/layerList'), dig(parameters, 'linstor.csi.linbit.com/autoPlace')];
    };
    expect([1, 2, 3, 9].map(copies)).toEqual([
      ['storage', undefined],
      ['drbd storage', '2'],
      ['drbd storage', '3'],
      ['drbd storage', '3'],
    ]);
  });

  it('pins images by digest in platform objects and service charts', () => {
    const [image, digest] = [ferretdbImages.database, `sha256:${'a'.repeat(64)}`];
    const tree = renderTree(rackWith({ profile: 'full', pins: { file: 'pins.yaml', digests: { [image]: digest } } }));
    const pinned = tree.filter(({ text }) => text.includes(`${image}@${digest}`));
    expect(pinned.map(({ path }) => path)).toEqual([
      'platform/ferretdb/objects.yaml',
      'platform/charts/ferretdb/templates/objects.yaml',
    ]);
    expect(pinned[1]?.text).toContain('instances: {{ $.Values.replicas }}');
  });

  describe('with a mirror', () => {
    const all = { with: catalog.map(({ id }) => id), monitoring: { oncallPlugin: 'https://mirror.lab/oncall.zip' } };
    const source = {
      charts: 'oci://mirror.lab/charts',
      manifests: 'https://mirror.lab/files',
      insecure: true,
      secret: 'mirror',
      caSecret: 'ca',
    };
    const [online, mirrored] = [treeOf(all), treeOf({ ...all, source })];
    const isSource = ({ kind }: KubeObject) => /Repository$|^HelmChart$/.test(kind);

    it('changes only the sources of charts, manifests and providers', () => {
      const origins = ['chartRef', 'fetchConfig', 'configSecret'];
      const settled = (object: KubeObject) => ({
        ...object,
        resources: digList(object, 'resources').map((one) => String(one).replace(/^https:.*/, 'a manifest')),
        spec: Object.entries(object['spec'] ?? {}).filter(([key]) => !origins.includes(key)),
      });
      const rest = (tree: typeof online) =>
        [...tree].map(([path, objects]) => [path, objects.filter((one) => !isSource(one)).map(settled)]);
      // Health checks refer to the sources by kind.
      const inRegistry = JSON.stringify(rest(online)).replaceAll(/HelmRepository.*?HelmChart/g, 'OCIRepository');
      expect(rest(mirrored)).toEqual(JSON.parse(inRegistry));
    });

    it('gives services the same values, schemas and objects, apart from chart sources', () => {
      const chartsOf = (platform: object) => serviceCharts(rackWith(platform)).flatMap(({ files }) => files);
      const rest = (platform: object) =>
        chartsOf(platform)
          .filter(({ path }) => !path.endsWith('/Chart.yaml'))
          .flatMap(({ text }) => text.split('---\n'))
          .filter((text) => !text.startsWith('apiVersion: source.toolkit.'))
          .map((text) => text.replace('kind: HelmChart', 'kind: OCIRepository'));
      expect(rest({ ...all, source })).toEqual(rest(all));
      const urls = chartsOf({ ...all, source }).flatMap(
        ({ text }) => text.match(/(?<=^ +url: )(https?|oci):\S+/gm) ?? [],
      );
      expect(urls).toEqual([`${source.charts}/nats`, `${source.charts}/cilium`]);
    });

    it('keeps each chart version and adds the credentials and CA of the mirror', () => {
      for (const { id, chart } of catalog.filter((one) => one.chart !== undefined)) {
        const one = mirrored.get(`platform/${id}/objects.yaml`)?.find(isSource);
        expect(crdProblems(one!)).toEqual([]);
        expect(one?.['spec']).toMatchObject({
          ...{ url: `${source.charts}/${chart!.name}`, ref: { tag: chart!.version } },
          ...{ insecure: true, secretRef: { name: 'mirror' }, certSecretRef: { name: 'ca' } },
        });
      }
    });

    it('refers to no external host except the mirror', () => {
      const hosts = JSON.stringify([...mirrored]).match(/(?<=(https?|oci):\/\/)[\w.-]+/g) ?? [];
      expect(new Set(hosts.filter((host) => !host.endsWith('.svc.cluster.local')))).toEqual(new Set(['mirror.lab']));
      const [core] = mirrored.get('platform/cluster-api-config/objects.yaml') ?? [];
      expect(dig(core, 'spec', 'fetchConfig', 'oci')).toBe('http://mirror.lab/charts/provider-cluster-api:v1.13.5');
    });
  });
});
