import { afterAll, beforeAll, describe, expect, it, vi } from 'vitest';
import { type KubeObject, renderServiceInstance, renderTree } from '../../../cluster/index.ts';
import type { FluxSource } from '../../../core/rack-spec/rack-spec.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { buildFlux } from '../flux-controllers/build-flux.ts';
import { type FluxSourceServer, startFluxSource } from '../flux-controllers/start-flux-source.ts';
import { helmRelease } from '../platform/expect-platform.ts';
import { soon, startEmptyCluster } from '../platform/start-empty-cluster.ts';
import { definitions, workload } from '../platform/stub-charts.ts';

const opened = new AsyncDisposableStack();
const namespace = 'tenant-shop';
const claims = { nats: 'nats-a-js-nats-a-0', disk: 'disk-a' };
let server: FluxSourceServer;
let source: FluxSource;
let cluster: Awaited<ReturnType<typeof startEmptyCluster>>;

/** Publishes the instances, without the layers that they depend on. */
function publish() {
  // The mirror keeps the NATS chart from being fetched from upstream.
  const mirror = { charts: `oci://127.0.0.1:${server.port}/charts`, insecure: true };
  const rack = { ...rackWith({ profile: 'full', source: mirror }, 1), flux: { manifest: 'install.yaml', source } };
  const instance = (kind: string, name: string, typed = {}) =>
    renderServiceInstance({ kind, name, tenant: 'shop', values: new Map(Object.entries(typed)) }, rack).files;
  const instances = [
    instance('nats', 'a', { version: 'v2.11' }),
    instance('disk', 'a'),
    instance('postgres', 'a', { users: 'ann:admin,web:readonly' }),
    instance('bucket', 'old'),
    instance('bucket', 'new'),
  ];
  const files = [...renderTree(rack), ...instances.flat()].map(({ path, text }) => {
    const alone = text.replace('  - layers.yaml\n', '').replace(/ +dependsOn:\n( +- name.*\n)+/, '');
    // The tests edit the HelmReleases, so Flux must apply them only once.
    return [
      `lab/${path}`,
      alone.replace('timeout: 10m', 'timeout: 2h').replace(/interval: 10m(?=\n +retryInterval)/, 'interval: 2h'),
    ] as const;
  });
  return server.commit('fleet', Object.fromEntries(files));
}

/** Creates a bound claim, as a StatefulSet or CDI would have. */
async function bindClaim(name: string, storage: string) {
  const common = { storageClassName: 'replicated', accessModes: ['ReadWriteOnce'] };
  const csi = { driver: 'linstor.csi.linbit.com', volumeHandle: name };
  const { client } = cluster;
  await client.apply({
    apiVersion: 'v1',
    kind: 'PersistentVolume',
    metadata: { name },
    spec: { ...common, capacity: { storage }, csi },
  });
  const spec = { ...common, volumeName: name, resources: { requests: { storage } } };
  await client.apply({ apiVersion: 'v1', kind: 'PersistentVolumeClaim', metadata: { name, namespace }, spec });
  await vi.waitFor(async () => expect(await claim(name)).toHaveProperty('status.phase', 'Bound'), soon);
}

const claim = (name: string) => cluster.client.get('v1', 'PersistentVolumeClaim', name, namespace);
const natsRelease = () => cluster.client.get(...helmRelease, `${namespace}.nats-a`, 'flux-system');
const dataVolume = () => cluster.client.get('cdi.kubevirt.io/v1beta1', 'DataVolume', 'disk-a', namespace);
const cosi = 'objectstorage.k8s.io/v1alpha1';
const eventually = (read: () => Promise<KubeObject | undefined>, path: string, value: unknown) =>
  vi.waitFor(async () => expect(await read()).toHaveProperty(path, value), soon);

/** Edits the values of an instance, as Flux does after a commit. */
const edit = (name: string, values: object) =>
  cluster.client.change({
    apiVersion: helmRelease[0],
    kind: helmRelease[1],
    metadata: { name, namespace },
    spec: { values },
  });

beforeAll(async () => {
  const programs = await buildFlux();
  server = await startFluxSource(programs.source);
  opened.defer(() => server.stop());
  source = { kind: 'GitRepository', url: `http://127.0.0.1:${server.port}/git/fleet`, branch: 'main', path: './lab' };
  cluster = await startEmptyCluster(programs, opened);
  const { client } = cluster;
  await client.apply({ apiVersion: 'v1', kind: 'Namespace', metadata: { name: namespace } });
  for (const one of definitions.filter(({ metadata }) =>
    /^(datavolumes|bucket|clusters\.postgresql)/.test(metadata.name),
  ))
    await client.apply(one);
  const expandable = { provisioner: 'linstor.csi.linbit.com', allowVolumeExpansion: true };
  await client.apply({
    apiVersion: 'storage.k8s.io/v1',
    kind: 'StorageClass',
    metadata: { name: 'replicated' },
    ...expandable,
  });

  // What services of 0.1.0 left in the cluster.
  await bindClaim(claims.nats, '10Gi');
  await bindClaim(claims.disk, '20Gi');
  const set = workload('StatefulSet', 'nats-a', namespace);
  const template = {
    metadata: { name: 'nats-a-js' },
    spec: { accessModes: ['ReadWriteOnce'], resources: { requests: { storage: '10Gi' } } },
  };
  await client.apply({ ...set, spec: { ...(set['spec'] as object), replicas: 0, volumeClaimTemplates: [template] } });
  const old = { apiVersion: cosi, kind: 'BucketClaim', metadata: { name: 'bucket-old', namespace } };
  await vi.waitFor(() => client.apply({ ...old, spec: { bucketClassName: 'seaweedfs', protocols: ['s3'] } }), soon);

  await publish();
  const run = await cluster.up({ ...rackWith({ profile: 'none' }), flux: { manifest: 'install.yaml', source } });
  expect((await run.result).failed).toEqual([]);
  for (const name of ['nats-a', 'disk-a', 'postgres-a', 'bucket-old', 'bucket-new'])
    await eventually(() => client.get(...helmRelease, name, namespace), 'status.history.0.status', 'deployed');
});
afterAll(() => opened.disposeAsync());

describe('running services, with the real Helm controller', () => {
  it('NATS grows its claim and its store, and keeps its claim template', async () => {
    await edit('nats-a', { size: '20Gi' });
    await eventually(() => claim(claims.nats), 'spec.resources.requests.storage', '20Gi');
    await eventually(natsRelease, 'spec.values.config.merge.jetstream.max_file_store', '20480M');
    expect(await natsRelease()).toHaveProperty('spec.values.config.jetstream.fileStore.pvc.size', '10Gi');
  });

  it('a disk grows its claim and keeps its DataVolume', async () => {
    await edit('disk-a', { size: '30Gi' });
    await eventually(() => claim(claims.disk), 'spec.resources.requests.storage', '30Gi');
    expect(await dataVolume()).toHaveProperty('spec.storage.resources.requests.storage', '20Gi');
  });

  it('a version rises one step at a time, and never falls', async () => {
    const refuses = async (version: string, from: string) => {
      await edit('nats-a', { version });
      const release = async () => JSON.stringify(await cluster.client.get(...helmRelease, 'nats-a', namespace));
      await vi.waitFor(async () => expect(await release()).toContain(`from ${from} to ${version}`), soon);
    };
    await refuses('v2.14', 'v2.11');
    await edit('nats-a', { version: 'v2.12' });
    await eventually(natsRelease, 'spec.values.container.image.tag', '2.12.15-alpine');
    await refuses('v2.11', 'v2.12');
  });

  it('a removed PostgreSQL user is locked and loses its Secret, and the others keep their passwords', async () => {
    const { client } = cluster;
    const secret = (user: string) => client.get('v1', 'Secret', `postgres-a-user-${user}`, namespace);
    const database = () => client.get('postgresql.cnpg.io/v1', 'Cluster', 'postgres-a', namespace);
    const before = await secret('ann');
    expect(before).toHaveProperty('data.password');
    await edit('postgres-a', { users: 'ann:readonly' });
    await eventually(database, 'spec.managed.roles.1', expect.objectContaining({ name: 'web', login: false }));
    await vi.waitFor(async () => expect(await secret('web')).toBeUndefined(), soon);
    expect((await secret('ann'))?.['data']).toEqual(before?.['data']);
    await edit('postgres-a', { users: 'none' });
    await eventually(database, 'spec.managed.roles.0', expect.objectContaining({ name: 'ann', login: false }));
  });

  it('a new bucket claim is bound to a Bucket of the chart, and an existing one is left alone', async () => {
    const { client } = cluster;
    const buckets = await client.list(cosi, 'Bucket');
    expect(buckets).toMatchObject([{ spec: { bucketClaim: { name: 'bucket-new', namespace } } }]);
    expect(await client.get(cosi, 'BucketClaim', 'bucket-new', namespace)).toHaveProperty(
      'spec.existingBucketName',
      buckets[0]?.metadata.name,
    );
    expect(await client.get(cosi, 'BucketClaim', 'bucket-old', namespace)).not.toHaveProperty(
      'spec.existingBucketName',
    );
  });
});
