import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { dig, digList, type KubeObject, platformArtifacts, renderServiceInstance } from '../../../cluster/index.ts';
import { requiredServiceValues } from '../../catalog/all-services.ts';
import { crdProblems } from '../../catalog/crd-problems.ts';
import { rackWith } from '../../catalog/rack-with.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderReleases, serviceInstance } from './render-releases.ts';
import { type JobRunner, startJobRunner } from './start-job-runner.ts';

beforeAll(async () => {
  await buildHelm();
});

/** Renders an instance whose HelmRelease has only the required values, like one that predates the others. */
const renderWithoutValues = (kind: string) =>
  renderReleases(
    serviceInstance(kind).map((one) => ({ ...one, spec: { ...(one['spec'] as object), values: {} } })),
    fullRack,
    Object.fromEntries(requiredServiceValues.get(kind) ?? []),
  );

describe.each([
  ['mariadb', 'mysqld-exporter'],
  ['redis', 'redis_exporter'],
  ['kafka', 'strimziMetricsReporter'],
  ['nats', 'promExporter'],
  ['http-cache', 'nginx-prometheus-exporter'],
  ['vpn', '"name":"exporter"'],
])('the exporter of %s', (kind, exporter) => {
  it('runs for a new instance, but not for an existing one or without monitoring', async () => {
    const unmonitored = rackWith({ profile: 'full', without: ['monitoring'] });
    expect(JSON.stringify(await renderReleases(serviceInstance(kind), fullRack))).toContain(exporter);
    expect(JSON.stringify(await renderWithoutValues(kind))).not.toContain(exporter);
    expect(JSON.stringify(await renderReleases(serviceInstance(kind), unmonitored))).not.toContain(exporter);
  });
});

const users = 'ann:admin,web:readwrite,no:readonly';
const everything = { users, external: 'enabled', backupBucket: 'safe' };
const render = (kind: string, values: Readonly<Record<string, string>>) =>
  renderReleases(serviceInstance(kind, values), fullRack);
const of = (objects: readonly KubeObject[], kind: string) => objects.filter((one) => one.kind === kind);
const specsOf = (objects: readonly KubeObject[], kind: string) => of(objects, kind).map((one) => one['spec']);

describe.each<[string, Record<string, string>, number[]]>([
  ['postgres', everything, [5432]],
  ['mariadb', everything, [3306]],
  ['clickhouse', everything, [8123, 9000]],
  ['rabbitmq', { users, external: 'enabled' }, [5672]],
  ['nats', { users, external: 'enabled' }, [4222]],
  ['redis', { external: 'enabled' }, [6379]],
  ['ferretdb', { external: 'enabled' }, [27_017]],
  ['vm', { externalPorts: '22' }, [22]],
  ['vm', { externalPorts: '22,443' }, [22, 443]],
])('%s with all features', (kind, values, ports) => {
  let objects: readonly KubeObject[];
  beforeAll(async () => {
    objects = await render(kind, values);
  });

  it('matches the CRDs, and names only listed images', () => {
    expect(objects.flatMap((one) => crdProblems(one) ?? [])).toEqual([]);
    const listed = platformArtifacts(fullRack, []).map(({ reference }) => reference);
    expect(listed).toEqual(expect.arrayContaining(JSON.stringify(objects).match(/(?<="image":")[^"]+/g) ?? []));
  });

  it('opens the same ports of the same pods in its Service and its policy', () => {
    const [service, policy] = objects
      .filter(({ metadata }) => metadata.name.endsWith('-external'))
      .toSorted((a, b) => b.kind.localeCompare(a.kind));
    expect(service).toMatchObject({ spec: { type: 'LoadBalancer', ports: ports.map((port) => ({ port })) } });
    expect(dig(policy, 'spec', 'endpointSelector', 'matchLabels')).toEqual(dig(service, 'spec', 'selector'));
    expect(policy).toHaveProperty(
      'spec.ingress.0.toPorts.0.ports',
      ports.map((port) => ({ port: String(port), protocol: 'TCP' })),
    );
  });

  it('has none of these objects by default, and lets Helm delete them', async () => {
    const idOf = (one: KubeObject) => `${one.kind} ${one.metadata.name}`;
    const existing = (await renderWithoutValues(kind)).map(idOf);
    const removable = objects.filter(({ metadata }) => metadata.annotations?.['helm.sh/resource-policy'] !== 'keep');
    expect(objects.map(idOf).filter((id) => !existing.includes(id))).toEqual(removable.map(idOf));
  });
});

describe('users', () => {
  it('of PostgreSQL are roles with a Secret each', async () => {
    const objects = await render('postgres', everything);
    expect(dig(of(objects, 'Cluster')[0], 'spec', 'managed', 'roles')).toMatchObject([
      { name: 'ann', inRoles: ['app'], passwordSecret: { name: 'postgres-prod-user-ann' } },
      { name: 'web', inRoles: ['pg_read_all_data', 'pg_write_all_data'] },
      { name: 'no', inRoles: ['pg_read_all_data'] },
      { name: 'backup', superuser: true, passwordSecret: { name: 'postgres-prod-user-backup' } },
    ]);
    const secrets = of(objects, 'Secret');
    expect(secrets.map((one) => atob(String(dig(one, 'data', 'username'))))).toEqual(['ann', 'web', 'no', 'backup']);
    expect(new Set(secrets.map((one) => dig(one, 'data', 'password'))).size).toBe(4);
    expect(of(await renderWithoutValues('postgres'), 'Cluster')[0]).not.toHaveProperty('spec.managed');
  });

  it('of MariaDB, RabbitMQ and ClickHouse get the privileges of their role', async () => {
    const only = { users: 'web:readonly' };
    expect(specsOf(await render('mariadb', only), 'Grant')).toMatchObject([
      { username: 'web', database: 'app', privileges: ['SELECT', 'SHOW VIEW'] },
    ]);
    expect(specsOf(await render('rabbitmq', only), 'Permission')).toMatchObject([
      { user: 'web', permissions: { write: '^$', read: '.*' } },
    ]);
    expect(specsOf(await render('clickhouse', only), 'ClickHouseInstallation')).toMatchObject([
      { configuration: { users: { 'web/grants/query': ['GRANT SHOW, SELECT, dictGet ON *.*'] } } },
    ]);
  });
});

it('a MariaDB may take five minutes for its first start', async () => {
  expect(specsOf(await render('mariadb', {}), 'MariaDB')).toMatchObject([{ startupProbe: { failureThreshold: 30 } }]);
});

it('NATS is exposed only through pods that were started with users', async () => {
  const labelsOf = (objects: readonly KubeObject[]) =>
    dig(of(objects, 'HelmRelease')[0], 'spec', 'values', 'podTemplate', 'merge', 'metadata', 'labels');
  const exposed = await render('nats', { users, external: 'enabled' });
  expect(labelsOf(exposed)).toEqual({ 'rackwright.dev/authentication': 'required' });
  expect(dig(of(exposed, 'Service')[0], 'spec', 'selector')).toMatchObject(labelsOf(exposed) as object);
  expect(labelsOf(await render('nats', {}))).toBeUndefined();
});

describe('Kafka', () => {
  const brokersOf = (objects: readonly KubeObject[]) => dig(of(objects, 'Kafka')[0], 'spec', 'kafka');
  const authentication = { type: 'scram-sha-512' };

  it('keeps its anonymous listeners while it has no users', async () => {
    const brokers = brokersOf(await renderWithoutValues('kafka'));
    expect(brokers).not.toHaveProperty('authorization');
    expect(digList(brokers, 'listeners')).toEqual([
      { name: 'plain', port: 9092, type: 'internal', tls: false },
      { name: 'tls', port: 9093, type: 'internal', tls: true },
    ]);
  });

  it('requires a login on every listener once it has users, and limits each to its role', async () => {
    const objects = await render('kafka', { users });
    expect(objects.map(crdProblems).filter(Boolean)).toEqual([[], [], [], [], []]);
    expect(brokersOf(objects)).toMatchObject({
      listeners: [{ authentication }, { authentication }],
      authorization: { type: 'simple' },
    });
    const onTopics = of(objects, 'KafkaUser').map((one) => [
      one.metadata.name,
      digList(one, 'spec', 'authorization', 'acls').find((acl) => dig(acl, 'resource', 'type') === 'topic'),
    ]);
    expect(onTopics).toMatchObject([
      ['kafka-prod-user-ann', { operations: ['All'] }],
      ['kafka-prod-user-web', { operations: ['Read', 'Write', 'DescribeConfigs'] }],
      ['kafka-prod-user-no', { operations: ['Read', 'DescribeConfigs'] }],
    ]);
  });

  it('opens only a listener with TLS and a login to the world', async () => {
    const objects = await render('kafka', { users, external: 'enabled' });
    expect(objects.flatMap((one) => crdProblems(one) ?? [])).toEqual([]);
    expect(brokersOf(objects)).toMatchObject({
      listeners: [
        { authentication },
        { authentication },
        { type: 'loadbalancer', port: 9094, tls: true, authentication },
      ],
    });
    expect(specsOf(objects, 'CiliumNetworkPolicy')).toMatchObject([
      { ingress: [{ toPorts: [{ ports: [{ port: '9094' }] }] }] },
    ]);
  });
});

it('Kafka topics keep their name, and are kept when they are no longer listed', async () => {
  const topics = of(await render('kafka', { topics: 'a_b:12,a-b:1,10:3' }), 'KafkaTopic');
  expect(topics.flatMap(crdProblems)).toEqual([]);
  expect(specsOf(topics, 'KafkaTopic')).toEqual([
    { topicName: 'a_b', partitions: 12, replicas: 3 },
    { topicName: 'a-b', partitions: 1, replicas: 3 },
    { topicName: '10', partitions: 3, replicas: 3 },
  ]);
  expect(new Set(topics.map(({ metadata }) => metadata.name)).size).toBe(3);
  expect(topics[0]?.metadata.annotations).toEqual({ 'helm.sh/resource-policy': 'keep' });
});

describe('invalid values', () => {
  it.each<[string, string, string]>([
    ['postgres', 'users', 'web:owner'],
    ['postgres', 'users', 'web:admin,postgres:readonly'],
    ['mariadb', 'users', 'web:admin,web:readonly'],
    ['mariadb', 'backupSchedule', '* * *'],
    ['kafka', 'topics', 'orders:0'],
    ['nats', 'external', 'enabled'],
    ['kafka', 'external', 'enabled'],
    ['vm', 'externalPorts', '22,22'],
    ['vm', 'externalPorts', '22,65536'],
    ['postgres', 'backupSchedule', '2 30 * * *'],
  ])('of %s are rejected by Helm and by the command: %s=%s', async (kind, key, value) => {
    await expect(renderReleases(serviceInstance(kind), fullRack, { [key]: value })).rejects.toThrow(
      new RegExp(`(schema|execution error)[^]*${key}`),
    );
    expect(() => serviceInstance(kind, { [key]: value })).toThrow(`--set ${key}`);
  });

  it.each([
    ['postgres', 'external', 'enabled', 'platform.serviceAddresses'],
    ['rabbitmq', 'users', 'web:admin', 'rabbitmq-topology'],
  ])('of %s name what the platform lacks for %s', (kind, key, value, missing) => {
    const rack = rackWith({ profile: 'distro', without: ['rabbitmq-topology'] });
    const request = { kind, name: 'a', tenant: 'shop', values: new Map([[key, value]]) };
    expect(() => renderServiceInstance(request, rack)).toThrow(missing);
  });
});

describe('backup jobs, with real Restic, rclone and SeaweedFS, and stubs for the database clients', () => {
  let runner: JobRunner;
  beforeAll(async () => {
    runner = await startJobRunner();
  });
  afterAll(() => runner.stop());

  const jobsOf = async (kind: string, more = {}) => {
    const [backup, restore] = of(await render(kind, { backupBucket: 'safe', backupKeep: '2', ...more }), 'CronJob');
    return { backup: backup!, restore: restore! };
  };

  it('run on their schedule, and never restore by themselves', async () => {
    expect(await jobsOf('mariadb')).toMatchObject({
      backup: { spec: { schedule: '@daily' } },
      restore: { spec: { suspend: true } },
    });
    const { backup } = await jobsOf('postgres', { backupSchedule: '*/30 2 * * *' });
    expect(backup).toHaveProperty('spec.schedule', '*/30 2 * * *');
    const [container] = digList(backup, 'spec', 'jobTemplate', 'spec', 'template', 'spec', 'containers');
    expect(container).toHaveProperty('env.0.valueFrom.secretKeyRef', { name: 'bucket-safe-access', key: 'BucketInfo' });
  });

  it('restore the newest complete dump, and keep nothing of a dump that failed', async () => {
    const { backup, restore } = await jobsOf('mariadb');
    await runner.run(backup, { mariadb: 'echo app', 'mariadb-dump': 'echo "rows of $*"' });
    await expect(runner.run(backup, { mariadb: 'echo app', 'mariadb-dump': 'echo half; exit 2' })).rejects.toThrow(
      'exit status 2',
    );
    expect(await runner.run(restore, { mariadb: 'cat' })).toMatch(
      /^rows of --host=mariadb-prod-primary .* --databases app\n$/,
    );
  });

  it('of ClickHouse delete old and incomplete backups, and restore only a complete one', async () => {
    const { backup, restore } = await jobsOf('clickhouse');
    const stored = ['1/.backup', '1/data', '2/.backup', '3/data', '4/.backup', '5/data'];
    await Promise.all(stored.map((path) => runner.put(`clickhouse-prod/${path}`)));
    const client = { 'clickhouse-client': 'cat' };
    expect(await runner.run(backup, client)).toMatch(
      /^BACKUP .*\nTO S3\('http:.*\/backups\/clickhouse-prod\/\d{8}T\d{6}Z', 'operator'/,
    );
    expect(await runner.list('clickhouse-prod/')).toEqual(['2/.backup', '4/.backup', '5/data']);
    expect(await runner.run(restore, client)).toContain("/clickhouse-prod/4', ");
    await expect(runner.run(restore, client, { SNAPSHOT: '5' })).rejects.toThrow('no complete backup 5');
  });

  it('of ClickHouse fail with their statement, and keep the secret key out of their log', async () => {
    const { backup } = await jobsOf('clickhouse');
    await expect(runner.run(backup, { 'clickhouse-client': 'cat >&2; exit 3' })).rejects.toMatchObject({
      code: 3,
      stdout: expect.stringContaining("'operator', '[HIDDEN]')") as unknown,
      stderr: '',
    });
  });
});
