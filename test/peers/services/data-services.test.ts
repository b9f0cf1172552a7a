import { beforeAll, describe, expect, it } from 'vitest';
import { rackWith } from '../../catalog/rack-with.ts';
import { buildHelm } from './build-helm.ts';
import { fullRack, renderReleases, serviceInstance } from './render-releases.ts';

beforeAll(async () => {
  await buildHelm();
});

/** Renders an instance whose HelmRelease has no values, like one that predates them. */
const renderWithoutValues = (kind: string) =>
  renderReleases(
    serviceInstance(kind).map((one) => ({ ...one, spec: { ...(one['spec'] as object), values: {} } })),
    fullRack,
  );

describe.each([
  ['mariadb', 'mysqld-exporter'],
  ['redis', 'redis_exporter'],
  ['kafka', 'strimziMetricsReporter'],
  ['nats', 'promExporter'],
])('the exporter of %s', (kind, exporter) => {
  it('runs for a new instance, but not for an existing one or without monitoring', async () => {
    const unmonitored = rackWith({ profile: 'full', without: ['monitoring'] });
    expect(JSON.stringify(await renderReleases(serviceInstance(kind), fullRack))).toContain(exporter);
    expect(JSON.stringify(await renderWithoutValues(kind))).not.toContain(exporter);
    expect(JSON.stringify(await renderReleases(serviceInstance(kind), unmonitored))).not.toContain(exporter);
  });
});
