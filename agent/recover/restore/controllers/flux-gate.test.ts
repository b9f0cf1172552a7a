import { describe, expect, it } from 'vitest';
import { fluxObjects, type KubeClient, type KubeObject } from '../../../../cluster/index.ts';
import type { FluxSource, RackSpec } from '../../../../core/rack-spec/rack-spec.ts';
import { rackWith } from '../../../../test/catalog/rack-with.ts';
import { mentions } from '../../../../test/fakes/mentions.ts';
import { fluxGate } from './flux-gate.ts';

const source = { kind: 'OCIRepository', url: 'oci://registry.lab/a', tag: 'v2', path: './', insecure: false } as const;
const platform = rackWith({});
const following = (from: FluxSource | undefined) =>
  ({ ...platform, flux: { ...platform.flux, source: from } }) as RackSpec;
const backupOf = (from: FluxSource, more = {}) =>
  Object.values(fluxObjects(from)).map((one) => ({ ...one, spec: { ...(one['spec'] as object), ...more } }));

async function answer(spec: RackSpec, restored: readonly KubeObject[]): Promise<string> {
  const client: Partial<KubeClient> = {
    get: async (_version, kind) => restored.find((one) => one.kind === kind),
    list: async () => [],
  };
  const verdict = await fluxGate(spec, (use) => use(client as KubeClient)).check(
    undefined,
    new AbortController().signal,
  );
  return verdict.kind === 'stop' ? verdict.fault.message : verdict.kind;
}

describe('Flux after a restore', () => {
  it('resumes if its source matches the rack file, whatever the interval', async () => {
    expect(await answer(following(source), backupOf(source, { interval: '5m', suspend: false }))).toBe('pass');
  });

  it.each([
    [mentions('ref.tag', 'OCIRepository flux-system', '"v1"', '"v2"'), backupOf({ ...source, tag: 'v1' })],
    [mentions('url', 'oci://10.0.0.1:5000/a'), backupOf({ ...source, url: 'oci://10.0.0.1:5000/a' })],
    [mentions('path', './old'), backupOf({ ...source, path: 'old' })],
    [mentions('ref.semver', '1.x'), backupOf(source, { ref: { tag: 'v2', semver: '1.x' } })],
    [mentions('suspend', 'true'), backupOf(source, { suspend: true })],
    [mentions('OCIRepository flux-system', 'Kustomization flux-system'), []],
  ])('stays paused when the backup differs (%#)', async (difference, restored) => {
    expect(await answer(following(source), restored)).toMatch(difference);
  });

  it('stays paused without a source if the backup lacks platform releases', async () => {
    expect(await answer(following(undefined), [])).toMatch(mentions('HelmRelease flux-system/cilium'));
  });
});
