import { beforeAll, describe, expect, it } from 'vitest';
import { dig, digList, digText, type KubeObject, platformArtifacts, referenceTo } from '../../../cluster/index.ts';
import { allServiceObjects, serviceAddresses } from '../../catalog/all-services.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderAllServices, renderReleases, serviceInstance } from './render-releases.ts';

beforeAll(async () => {
  await buildHelm();
});

const of = (objects: readonly KubeObject[], kind: string) => objects.filter((one) => one.kind === kind);

describe.each([1, 2, 3, 5])('rendered by Helm for %i nodes, each service', (nodes) => {
  const rack = rackWith({ profile: 'full', serviceAddresses }, nodes);
  let objects: readonly KubeObject[];
  beforeAll(async () => {
    objects = await renderAllServices(rack);
  });

  it('creates everything that its Kustomization waits for, except what the Redis operator creates', () => {
    const made = [...objects, ...allServiceObjects(rack)].map((one) => JSON.stringify(referenceTo(one)));
    const watched = allServiceObjects(rack).flatMap((one) => digList(one, 'spec', 'healthChecks'));
    const others = watched.filter((one) => !made.includes(JSON.stringify(one)));
    expect(others.map((one) => digText(one, 'name')?.slice(0, 9))).toEqual(['rfr-redis', 'rfs-redis']);
    expect(watched).toEqual(expect.arrayContaining(of(objects, 'Cluster').map(referenceTo)));
  });

  it('names only images that `platform images` lists', () => {
    // A disk records its `image` value in a ConfigMap, and that is no container image.
    const others = objects.filter(({ kind }) => kind !== 'ConfigMap');
    const named = JSON.stringify(others).match(/(?<="image(Name)?":"|docker:\/\/)[^"]+/g) ?? [];
    const listed = platformArtifacts(rack, []).map(({ reference }) => reference);
    expect(named.filter((image) => !listed.includes(image))).toEqual([]);
    expect(named.length).toBeGreaterThan(10);
  });

  it('is kept when its release is uninstalled', () => {
    expect(objects.filter(({ metadata }) => metadata.annotations?.['helm.sh/resource-policy'] !== 'keep')).toEqual([]);
  });

  it('has names that stay within limits after Flux and the operators extend them', () => {
    for (const { kind, metadata } of objects) {
      // These names never become a label or a host name.
      const limit = /^(ClusterRole|ValidatingAdmissionPolicy|PersistentVolumeClaim)/.test(kind) ? 253 : 63;
      expect([kind, metadata.name, metadata.name.length <= limit]).toEqual([kind, metadata.name, true]);
    }
    expect(of(objects, 'Cluster').every(({ metadata }) => metadata.name.length <= 50)).toBe(true);
    const keepers = digList(of(objects, 'ClickHouseInstallation')[0], 'spec', 'configuration', 'zookeeper', 'nodes');
    // The StatefulSet has the same name, and 11 more characters in a label.
    for (const keeper of keepers) expect(digText(keeper, 'host')?.split('.')[0]?.length).toBeLessThanOrEqual(52);
    expect(keepers).toHaveLength(nodes < 3 ? 1 : 3);
  });

  it('has no more replicas than nodes', () => {
    const counts = objects.flatMap((one) => ['replicas', 'instances'].map((key) => dig(one, 'spec', key)));
    const asked = counts.filter((count) => typeof count === 'number');
    expect(Math.max(...asked)).toBe(Math.min(3, nodes));
  });
});

describe('the schema of a chart', () => {
  it.each<[string, string, Record<string, string | number>]>([
    ['postgres', 'more replicas than nodes', { replicas: 4 }],
    ['postgres', 'a single replica on local storage', { volumes: 'local', replicas: 1 }],
    ['postgres', 'a size without a unit', { size: 20 }],
    ['postgres', 'an unknown value', { sise: '20Gi' }],
    ['clickhouse', 'too little memory to start', { memory: '2047Mi' }],
    ['kafka', 'an even number of voters', { replicas: 2 }],
    ['redis', 'no CPU', { cpu: 0 }],
    ['vm', 'an unknown type', { type: 'u1.huge' }],
    ['vm', 'a second line', { key: 'ssh-rsa AAAA\nruncmd: [id]' }],
    ['disk', 'a closing quote', { image: "https://a/'}" }],
    ['vpn', 'a port out of range', { port: 65_536 }],
    ['balancer', 'options among its targets', { targets: 'web:443 backup' }],
  ])('of %s rejects %s, both in Helm and in the command', async (kind, _, values) => {
    const [key = ''] = Object.keys(values);
    await expect(renderReleases(serviceInstance(kind), fullRack, values)).rejects.toThrow(
      new RegExp(`of the schema[^]*${key}`),
    );
    const typed = Object.fromEntries(Object.entries(values).map(([name, value]) => [name, String(value)]));
    expect(() => serviceInstance(kind, typed)).toThrow(`--set ${key}`);
  });
});

describe('a change to a running service', () => {
  /** Upgrades a release that was installed with the value `from`. */
  async function change(kind: string, key: string, from: string, to: string) {
    const typed = (value: string) => serviceInstance(kind, { [key]: value });
    const [record] = of(await renderReleases(typed(from), fullRack), 'ConfigMap');
    return renderReleases(typed(to), fullRack, {}, dig(record, 'data') as object);
  }

  it.each([
    ['kafka', 'replicas', '1', '3'],
    ['nats', 'replicas', '1', '3'],
    ['mariadb', 'replicas', '2', '3'],
    ['rabbitmq', 'replicas', '3', '1'],
    ['clickhouse', 'keepers', '1', '3'],
    ['postgres', 'volumes', 'local', 'replicated'],
    ['redis', 'size', '1Ti', '2Gi'],
    ['disk', 'image', 'blank', 'https://images.example.org/a.img'],
    ['vpn', 'port', '443', '8443'],
    ['vpn', 'host', 'a.example.org', 'b.example.org'],
  ])('of %s is refused for %s from %s to %s', async (kind, key, from, to) => {
    await expect(change(kind, key, from, to)).rejects.toThrow(`${key} cannot change from ${from} to ${to}`);
  });

  it.each([
    ['rabbitmq', 'replicas', '1', '3'],
    ['mariadb', 'size', '10Gi', '20Gi'],
    ['vpn', 'port', '443', '443'],
  ])('of %s is accepted and recorded for %s from %s to %s', async (kind, key, from, to) => {
    expect(of(await change(kind, key, from, to), 'ConfigMap')).toMatchObject([{ data: { [key]: to } }]);
  });
});

describe('unusual names', () => {
  it.each(['null', 'true', 'e1'])('such as %s stay strings', async (name) => {
    const objects = await renderReleases(serviceInstance('vpn', { host: name }, name), fullRack);
    expect(of(objects, 'Service')[0]?.metadata.name).toBe(`vpn-${name}`);
    expect(JSON.stringify(objects)).toContain(`{"name":"SB_PUBLIC_IP","value":"${name}"}`);
  });

  it('in an image URL reach the disk unchanged', async () => {
    const image = 'https://[2001:db8::1]/a,b.img?c=%20&d=*#e';
    expect(of(await renderReleases(serviceInstance('disk', { image }), fullRack), 'DataVolume')).toMatchObject([
      { spec: { source: { http: { url: image } } } },
    ]);
  });
});
