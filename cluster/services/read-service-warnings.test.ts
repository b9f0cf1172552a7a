import { expect, it } from 'vitest';
import { readServiceWarnings } from './read-service-warnings.ts';

const release = (name: string, chart: string, values: object) => ({
  apiVersion: 'helm.toolkit.fluxcd.io/v2',
  kind: 'HelmRelease',
  metadata: { name, namespace: 'tenant-shop' },
  spec: { chartRef: { name: chart }, values },
});

it('names the services past their end of life, including those that predate `version`', async () => {
  const list = async () => [
    release('current', 'service-clickhouse', { version: 'v26.3' }),
    release('unversioned', 'service-clickhouse', {}),
    release('ended', 'service-rabbitmq', { version: 'v4.2' }),
    release('foreign', 'podinfo', { version: 'v4.2' }),
  ];
  expect(await readServiceWarnings({ list }, new Date('2026-12-01'))).toEqual([
    expect.stringMatching(/unversioned.*2026-03-20/),
    expect.stringMatching(/ended.*2026-07-31/),
  ]);
});
