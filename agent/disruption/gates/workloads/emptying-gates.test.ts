import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../../cluster/index.ts';
import { askGates, pass, wait } from '../../../../core/plan/gate.ts';
import { emptyingGates } from './emptying-gates.ts';

function ask(kind: string, ...statuses: readonly object[]) {
  const objects = statuses.map((status, at) => ({ metadata: { name: `one-${at}`, namespace: 'shop' }, status }));
  const client = { list: async (_: string, asked: string) => (asked === kind ? objects : []) } as unknown as KubeClient;
  const gates = emptyingGates(['w-1'], (use) => use(client));
  return askGates(gates, undefined, new AbortController().signal);
}

describe('the next machine went down while storage still made up for the last one', () => {
  it('none is emptied before Ceph says that it is well', async () => {
    const warning = { ceph: { health: 'HEALTH_WARN', details: { PG_DEGRADED: {}, OSD_DOWN: {} } } };
    expect(await ask('CephCluster', warning)).toEqual(wait('Ceph one-0 is HEALTH_WARN (PG_DEGRADED, OSD_DOWN)'));
    expect(await ask('CephCluster', {})).toEqual(wait('Ceph one-0 is of unknown health'));
    expect(await ask('CephCluster', { ceph: { health: 'HEALTH_OK' } })).toMatchObject(pass);
  });

  it('nor while a volume of Longhorn lacks a replica; one that is not attached holds nobody up', async () => {
    const volumes = (...all: string[]) => ask('Volume', ...all.map((robustness) => ({ robustness })));
    expect(await volumes('healthy', 'degraded', 'faulted')).toEqual(
      wait('the Longhorn volume one-1 is degraded, and 1 more are not well'),
    );
    expect(await volumes('healthy', 'unknown')).toMatchObject(pass);
  });
});

describe('a Helm release was rolled back, because its new pods were evicted while it waited for them', () => {
  const release = (status: string, reason: string) => ({ conditions: [{ type: 'Ready', status, reason }] });

  it('no machine is emptied in the middle of one', async () => {
    expect(await ask('HelmRelease', release('Unknown', 'Progressing'))).toEqual(wait('Flux is rolling out shop/one-0'));
  });

  it('one that is done, or has failed, holds nobody up', async () => {
    const ended = [release('True', 'InstallSucceeded'), release('False', 'UpgradeFailed')];
    expect(await ask('HelmRelease', ...ended)).toMatchObject(pass);
  });
});

it('each of them says where to look while it waits', () => {
  expect(emptyingGates([], undefined as never).filter(({ hint }) => hint === undefined)).toEqual([]);
});
