import { describe, expect, it } from 'vitest';
import { drbdReading, linstorReading } from '../../test/recorded/recorded-storage.ts';
import { storageReport } from './storage-report.ts';

const withProblems = (...names: Parameters<typeof linstorReading>) =>
  storageReport(linstorReading(...names)).flatMap(({ kind, name, node, troubles }) =>
    troubles.length === 0 ? [] : [`${kind} ${name} ${node}`],
  );

describe('storageReport', () => {
  it('reports no problems for a healthy LINSTOR recording', () => {
    const lines = storageReport(linstorReading('view-resources-2-plus-tiebreaker'));
    expect(lines.map(({ kind, node, state }) => `${kind} ${node} ${state}`)).toEqual([
      ...['volume n1 UpToDate', 'volume n2 UpToDate', 'volume n3 without data'],
      ...['pool n1 LVM_THIN', 'pool n2 LVM_THIN', 'pool n3 LVM_THIN'],
      ...['node n1 ONLINE', 'node n2 ONLINE', 'node n3 ONLINE'],
    ]);
    expect(lines.flatMap(({ troubles }) => troubles)).toEqual([]);
  });

  it('shows both ends of a connection that one end has lost', () => {
    const lines = storageReport(linstorReading('view-resources-disconnected'));
    expect(lines[0]).toMatchObject({
      ...{ name: 'vol1', node: 'n1', state: 'UpToDate' },
      sees: { n2: 'unknown', n3: 'Established' },
      seenAs: { n2: 'Connecting', n3: 'unknown' },
    });
  });

  it('lists problems first', () => {
    expect(withProblems('view-resources-one-satellite-offline', 'nodes-one-offline')).toEqual([
      ...['volume vol1 n1', 'volume vol1 n2', 'volume vol1 n3', 'node n2 n2', 'node n3 n3'],
    ]);
  });

  it('sorts by severity: no UpToDate replica, split brain, full pool, lost connection, resync', () => {
    const healthy = linstorReading('view-resources-2-plus-tiebreaker');
    const volumes = {
      well: healthy,
      filling: linstorReading('view-resources-syncing'),
      cut: drbdReading('06'),
      split: drbdReading('17'),
      unfilled: drbdReading('01'),
    };
    const replicas = Object.entries(volumes).flatMap(([resource, reading]) =>
      reading.replicas
        .filter((one) => resource !== 'split' || one.resource === 'r1')
        .map((one) => ({ ...one, resource })),
    );
    const pools = healthy.pools.slice(0, 1).map((pool) => ({ ...pool, name: 'full', freeBytes: 1e6 }));
    const names = new Set(storageReport({ ...healthy, pools, replicas }).map(({ name }) => name));
    expect([...names].slice(0, 6)).toEqual(['unfilled', 'split', 'full', 'cut', 'filling', 'well']);
  });

  it('reports a nearly full pool and a pool of unknown capacity', () => {
    const reading = linstorReading('view-resources-2-plus-tiebreaker');
    const [pool] = reading.pools;
    if (pool === undefined) throw new Error('no pool was recorded');
    const { freeBytes: _, ...silent } = pool;
    const pools = [pool, { ...pool, name: 'full', freeBytes: 1e6 }, { ...silent, name: 'silent' }];
    const lines = storageReport({ ...reading, pools }).filter(({ troubles }) => troubles.length > 0);
    expect(lines.map(({ name }) => name)).toEqual(['full', 'silent']);
  });
});
