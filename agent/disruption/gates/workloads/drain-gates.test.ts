import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../../../cluster/index.ts';
import { evaluateGates, pass, wait } from '../../../../core/plan/gate.ts';
import { mentioning } from '../../../../test/fakes/mentions.ts';
import { drainGates } from './drain-gates.ts';

function evaluate(kind: string, ...statuses: readonly object[]) {
  const objects = statuses.map((status, at) => ({ metadata: { name: `one-${at}`, namespace: 'shop' }, status }));
  const client = { list: async (_: string, asked: string) => (asked === kind ? objects : []) } as unknown as KubeClient;
  const gates = drainGates(['w-1'], (use) => use(client));
  return evaluateGates(gates, undefined, new AbortController().signal);
}

describe('otherStorageGate', () => {
  it('waits until Ceph reports HEALTH_OK', async () => {
    const warning = { ceph: { health: 'HEALTH_WARN', details: { PG_DEGRADED: {}, OSD_DOWN: {} } } };
    expect(await evaluate('CephCluster', warning)).toEqual(
      wait(mentioning('CephCluster one-0', 'HEALTH_WARN', 'PG_DEGRADED, OSD_DOWN')),
    );
    expect(await evaluate('CephCluster', {})).toEqual(wait(mentioning('CephCluster one-0')));
    expect(await evaluate('CephCluster', { ceph: { health: 'HEALTH_OK' } })).toMatchObject(pass);
  });

  it('waits for a degraded Longhorn volume, and ignores a detached one', async () => {
    const volumes = (...all: string[]) => evaluate('Volume', ...all.map((robustness) => ({ robustness })));
    expect(await volumes('healthy', 'degraded', 'faulted')).toEqual(wait(mentioning('one-1', 'degraded', 1)));
    expect(await volumes('healthy', 'unknown')).toMatchObject(pass);
  });
});

describe('rolloutGate', () => {
  const release = (status: string, reason: string) => ({ conditions: [{ type: 'Ready', status, reason }] });

  it('waits while a HelmRelease is progressing', async () => {
    expect(await evaluate('HelmRelease', release('Unknown', 'Progressing'))).toEqual(
      wait(mentioning('HelmRelease', 'shop/one-0')),
    );
  });

  it('passes for a HelmRelease that is ready or has failed', async () => {
    const ended = [release('True', 'InstallSucceeded'), release('False', 'UpgradeFailed')];
    expect(await evaluate('HelmRelease', ...ended)).toMatchObject(pass);
  });
});

it('every drain gate gives a hint while it waits', () => {
  expect(drainGates([], undefined as never).filter(({ hint }) => hint === undefined)).toEqual([]);
});
