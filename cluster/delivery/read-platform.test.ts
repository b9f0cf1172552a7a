import { describe, expect, it } from 'vitest';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { mentioning, mentions } from '../../test/fakes/mentions.ts';
import type { KubeClient } from '../kube/kube-client.ts';
import type { KubeObject } from '../kube/kube-object.ts';
import type { Readiness } from '../kube/readiness.ts';
import { evaluatePlatform, formatLayerStatus } from './evaluate-platform.ts';
import { platformLayers } from './layers.ts';
import { readPlatform } from './read-platform.ts';

const layers = platformLayers(rackWith({}));
const evaluateWith = (readings: Readonly<Record<string, Readiness>>) =>
  evaluatePlatform(layers, new Map(layers.map(({ id }) => [id, readings[id] ?? { kind: 'ready' }])));
const waiting = (reason: string): Readiness => ({ kind: 'waiting', reason });

describe('evaluatePlatform', () => {
  it('reports the dependency that a layer waits for and what blocks it', () => {
    const readings = evaluateWith({
      linstor: waiting('HelmRelease flux-system/linstor not found'),
      'snapshot-controller': waiting('DependencyNotReady'),
      'cert-manager-config': waiting('its webhook refuses'),
    });
    expect(readings.slice(0, 3).map(({ id, state, says }) => [id, state, says])).toEqual([
      ['cert-manager-config', 'busy', 'its webhook refuses'],
      ['snapshot-controller', 'waiting', mentioning('cert-manager-config', 'its webhook refuses')],
      ['linstor', 'waiting', mentioning('cert-manager-config', 'its webhook refuses')],
    ]);
    expect(new Set(readings.slice(3).map(({ state }) => state))).toEqual(new Set(['ready']));
  });

  it('lists the root cause first and names the dependency chain', () => {
    const stalled: Readiness = { kind: 'stalled', reason: 'no such chart' };
    const readings = evaluateWith({ cilium: stalled, network: waiting('no pods'), metallb: waiting('-') });
    expect(readings.map(({ id, says }) => [id, says]).slice(0, 3)).toEqual([
      ['cilium', 'no such chart'],
      ['network', mentioning('cilium', 'no such chart')],
      ['metallb', mentioning('network', 'cilium', 'no such chart')],
    ]);
    expect(readings[0]?.state).toBe('failed');
  });
});

describe('readPlatform', () => {
  const conditions = [
    { type: 'Ready', status: 'True' },
    { type: 'Available', status: 'True' },
  ];
  const healthyObject = (apiVersion: string, kind: string, name: string): KubeObject => ({
    ...{ apiVersion, kind, metadata: { name } },
    spec: { replicas: 1 },
    status: { conditions, phase: 'Bound', replicas: 1, updatedReplicas: 1, availableReplicas: 1 },
  });
  const cluster = (isThere: (kind: string, name: string) => boolean): Pick<KubeClient, 'get' | 'list'> => ({
    list: async () => [],
    get: async (apiVersion, kind, name) => (isThere(kind, name) ? healthyObject(apiVersion, kind, name) : undefined),
  });

  it('is ready when every object and Kustomization is ready', async () => {
    const states = await readPlatform(
      rackWith({}),
      cluster(() => true),
    );
    expect(new Set(states.map(({ state }) => state))).toEqual(new Set(['ready']));
  });

  it('is not ready while Flux is down, despite stale Ready conditions', async () => {
    const stopped = { ...healthyObject('apps/v1', 'Deployment', 'flux'), status: { replicas: 1, updatedReplicas: 1 } };
    const [worst] = await readPlatform(rackWith({}), { ...cluster(() => true), list: async () => [stopped] });
    expect(worst).toMatchObject({ id: 'flux', state: 'busy' });
  });

  it('reports a layer that was never committed', async () => {
    const [worst] = await readPlatform(
      rackWith({}),
      cluster((kind, name) => kind !== 'Kustomization' || name !== 'metallb'),
    );
    expect(worst).toMatchObject({
      id: 'metallb',
      says: expect.stringContaining('rackwright platform render') as string,
    });
  });

  /** A healthy cluster, except for these objects, keyed by kind and name. */
  const but = (odd: Record<string, object | undefined>) => ({
    list: async () => [],
    async get(apiVersion: string, kind: string, name: string) {
      const [key, object] = [`${kind} ${name}`, healthyObject(apiVersion, kind, name)];
      return key in odd ? odd[key] && { ...object, status: odd[key] } : object;
    },
  });

  it('reports why and for how long Flux could not apply a missing object', async () => {
    const refused = {
      type: 'Ready',
      status: 'False',
      reason: 'ReconciliationFailed',
      message: 'its webhook refuses',
      lastTransitionTime: '2026-01-01T10:00:00Z',
    };
    const odd = {
      'Kustomization cert-manager-config': { conditions: [refused] },
      'ClusterIssuer selfsigned': undefined,
      'HelmRelease linstor': undefined,
    };
    const [, linstor] = await readPlatform(rackWith({}), but(odd));
    expect(formatLayerStatus(linstor!, new Date('2026-01-01T10:02:30Z'))).toMatch(
      mentions('cert-manager-config', 'its webhook refuses', '2 min'),
    );
  });

  it('does not count a layer as ready at an older revision', async () => {
    const [worst] = await readPlatform(
      rackWith({}),
      but({ 'GitRepository flux-system': { artifact: { revision: 'new' } } }),
    );
    expect(worst).toMatchObject({ state: 'busy', says: mentioning('Kustomization', 'cilium', 'new') });
  });

  it('reads no Kustomization when Flux has no source', async () => {
    const rack = rackWith({});
    const { source: _source, ...flux } = rack.flux!;
    const states = await readPlatform(
      { ...rack, flux },
      cluster((kind) => kind !== 'Kustomization'),
    );
    expect(new Set(states.map(({ state }) => state))).toEqual(new Set(['ready']));
  });
});
