import { expect, vi } from 'vitest';
import {
  dig,
  digList,
  digText,
  type KubeClient,
  nameOf,
  platformLayers,
  readPlatform,
} from '../../../cluster/index.ts';
import type { RackSpec } from '../../../core/rack-spec/rack-spec.ts';
import { soon } from './start-empty-cluster.ts';

export const helmRelease = ['helm.toolkit.fluxcd.io/v2', 'HelmRelease'] as const;
export const kustomization = ['kustomize.toolkit.fluxcd.io/v1', 'Kustomization'] as const;

/** Waits until exactly these layers are not ready, with these messages. */
export const expectNotReady = (rack: RackSpec, client: KubeClient, open: Readonly<Record<string, RegExp>> = {}) =>
  vi.waitFor(async () => {
    const layers = (await readPlatform(rack, client)).filter(({ state }) => state !== 'ready');
    const expected = Object.entries(open).map(([id, message]) => [id, expect.stringMatching(message) as unknown]);
    expect(Object.fromEntries(layers.map(({ id, says: message }) => [id, message]))).toEqual(
      Object.fromEntries(expected),
    );
  }, soon);

/**
 * Asserts from the cluster's records that Helm deployed each chart with our values, and only after its dependencies
 * were ready.
 */
export async function expectReleasedInOrder(rack: RackSpec, client: KubeClient): Promise<void> {
  const layers = platformLayers(rack);
  const releases = new Map((await client.list(...helmRelease)).map((one) => [one.metadata.name, one]));
  const before = (id: string): string[] =>
    layers.find((one) => one.id === id)?.needs.flatMap((need) => [need, ...before(need)]) ?? [];
  const releasedAt = (id: string) => {
    const released = digList(releases.get(id), 'status', 'conditions').find((one) => dig(one, 'type') === 'Released');
    return Date.parse(digText(released, 'lastTransitionTime') ?? '');
  };
  for (const { id, component, objects } of layers) {
    const expected = objects.find(({ kind }) => kind === 'HelmRelease');
    if (expected === undefined) continue;
    const given = await client.get('v1', 'ConfigMap', `${id}-given`, component.namespace?.name);
    expect(JSON.parse(digText(given, 'data', 'values') ?? 'null'), id).toEqual(dig(expected, 'spec', 'values'));
    const madeAt = Date.parse(digText(releases.get(id), 'metadata', 'creationTimestamp') ?? '');
    for (const need of before(id).filter((one) => releases.has(one))) {
      expect(releasedAt(need), `${need} before ${id}`).toBeLessThanOrEqual(madeAt);
    }
  }
}

/** Asserts that each object is managed only by Flux, and belongs to exactly one Kustomization. */
export async function expectOneManager(rack: RackSpec, client: KubeClient): Promise<void> {
  for (const object of platformLayers(rack).flatMap(({ objects }) => objects)) {
    const there = await client.get(object.apiVersion, object.kind, object.metadata.name, object.metadata.namespace);
    const appliers = digList(there, 'metadata', 'managedFields').filter((one) => dig(one, 'operation') === 'Apply');
    expect(
      appliers.map((one) => dig(one, 'manager')),
      nameOf(object),
    ).toEqual(['kustomize-controller']);
  }
  const held = (await client.list(...kustomization)).flatMap((one) =>
    digList(one, 'status', 'inventory', 'entries').map((entry) => dig(entry, 'id')),
  );
  expect(held.filter((id, at) => held.indexOf(id) !== at)).toEqual([]);
}
