import { describe, expect, it } from 'vitest';
import { chartFacts } from '../../../test/catalog/chart-facts.ts';
import { crdProblems } from '../../../test/catalog/crd-problems.ts';
import { rackWith } from '../../../test/catalog/rack-with.ts';
import { platformLayers } from '../../delivery/layers.ts';
import { platformArtifacts } from '../../delivery/platform-artifacts.ts';
import { digText } from '../../kube/kube-object.ts';
import { serviceKinds } from '../../services/service-kinds.ts';
import { selectComponents } from '../select-components.ts';

const layersOf = (platform: object) => platformLayers(rackWith({ profile: 'full', ...platform }));
const objectsOf = (platform: object) => layersOf(platform).flatMap(({ objects }) => objects);
const namesOf = (kind: RegExp, platform = {}) =>
  objectsOf(platform).flatMap((one) => (kind.test(one.kind) ? one.metadata.name : []));
const settings = { monitoring: { etcd: true, agent: '10.0.0.1:9464' } };

describe('monitoring', () => {
  it('scrapes the control plane, the network, storage and Flux, and the agent if it has an address', () => {
    const always = ['apiserver', 'kubelet', 'coredns', 'cilium-agent', 'drbd', 'linstor-controller', 'flux'];
    expect(namesOf(/Scrape$/)).toEqual(expect.arrayContaining(always));
    expect(namesOf(/StaticScrape/)).toEqual([]);
    const objects = objectsOf(settings);
    expect(objects.find(({ kind }) => kind === 'VMStaticScrape')).toHaveProperty('spec.targetEndpoints.0.targets', [
      '10.0.0.1:9464',
    ]);
    expect(objects.flatMap((one) => crdProblems(one) ?? [])).toEqual([]);
  });

  it('scrapes the agent that runs in the cluster', () => {
    expect(namesOf(/PodScrape/)).not.toContain('rackwright');
    expect(namesOf(/PodScrape/, { with: ['cluster-agent'] })).toContain('rackwright');
  });

  it('scrapes etcd only if the machines expose its metrics', () => {
    expect(JSON.stringify(objectsOf({}))).not.toContain('127.0.0.1:2381');
    expect(JSON.stringify(objectsOf(settings))).toContain('127.0.0.1:2381');
  });

  it('has a dashboard for every kind of service', () => {
    expect(namesOf(/GrafanaDashboard/)).toEqual(expect.arrayContaining(serviceKinds.map(({ id }) => id)));
  });

  it('refers only to dashboards that the upstream charts render', () => {
    const rendered = [
      'kube-prometheus',
      'cilium',
      'postgres-operator',
      'clickhouse-operator',
      'kafka-operator',
    ].flatMap((id) => chartFacts(id).dashboards);
    const referenced = objectsOf(settings).flatMap((one) => {
      const [name, key] = ['name', 'key'].map((field) => digText(one, 'spec', 'configMapRef', field));
      return name === undefined ? [] : `${one.metadata.namespace}/${name}/${key}`;
    });
    expect(referenced.length).toBeGreaterThan(15);
    expect(rendered).toEqual(expect.arrayContaining(referenced));
  });

  it('installs the Prometheus CRDs before the operator that looks for them only at startup', () => {
    expect(layersOf({}).find(({ id }) => id === 'victoria-metrics')?.needs).toContain('kube-prometheus');
  });

  it('is left out of a profile without VictoriaMetrics, unless it is requested', () => {
    const select = (more: object) =>
      selectComponents(rackWith({ profile: 'distro', without: ['victoria-metrics'], ...more }).platform, 'none');
    expect(select({}).problems).toEqual([]);
    expect(select({}).components.filter(({ id }) => /monitoring|prometheus/.test(id))).toEqual([]);
    expect(select({ with: ['monitoring'] }).problems).toMatchObject([{ path: ['platform', 'without', 0] }]);
  });

  it('has alerts but no dashboards without Grafana', () => {
    expect(namesOf(/^(VMAlert|GrafanaDashboard)$/, { without: ['grafana'] })).toEqual(['platform']);
  });

  it('names only images that a bundle includes', () => {
    const platform = { profile: 'full', with: ['oncall'] };
    const named = JSON.stringify(objectsOf(platform)).match(/(?<="image":")[^"]+/g) ?? [];
    expect(named).toContainEqual(expect.stringContaining('vmagent'));
    expect(platformArtifacts(rackWith(platform), []).map(({ reference }) => reference)).toEqual(
      expect.arrayContaining(named),
    );
  });
});

describe('the OnCall plugin', () => {
  const grafanaOf = (platform: object) =>
    JSON.stringify(
      objectsOf({ with: ['oncall'], ...platform }).filter(({ metadata }) => metadata.namespace === 'grafana'),
    );
  const source = { charts: 'oci://mirror.lab/charts', manifests: 'https://mirror.lab/files' };
  const listedFor = (platform: object) =>
    platformArtifacts(rackWith({ with: ['oncall'], ...platform }), []).filter(({ from }) => from.endsWith('.zip'));

  it('is installed at the version of the engine, and provisioned', () => {
    const engine = chartFacts('oncall').images[0]?.split(':v')[1];
    expect(grafanaOf({})).toContain(`"install","grafana-oncall-app","${engine}"`);
    expect(grafanaOf({})).toContain('onCallApiUrl: http://oncall-engine.oncall.svc.cluster.local:8080');
  });

  it('is listed for a mirror and downloaded from there', () => {
    const [file] = listedFor({ source });
    expect(file?.from).toMatch(/^https:\/\/mirror\.lab\/files\//);
    expect(grafanaOf({ source })).toContain(`"--pluginUrl","${file?.from}"`);
    expect(grafanaOf({ source })).toContain('"preinstall_disabled":"true"');
  });

  it('is downloaded from the URL in the rack file, if there is one', () => {
    const oncallPlugin = 'https://mirror.lab/oncall.zip';
    expect(listedFor({ source, monitoring: { oncallPlugin } })).toEqual([]);
    expect(grafanaOf({ source, monitoring: { oncallPlugin } })).toContain(`"--pluginUrl","${oncallPlugin}"`);
  });
});
