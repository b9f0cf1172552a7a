import { describe, expect, it } from 'vitest';
import { type KubeClient, type KubeObject, platformLayers } from '../../cluster/index.ts';
import type { StepHistory } from '../../core/plan/step.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { mentioning } from '../../test/fakes/mentions.ts';
import { installPlatform } from './install-platform.ts';

const never: StepHistory = { uncertain: false, confirmed: false };
const { signal } = new AbortController();
const layers = platformLayers(rackWith({}));

/** A fake cluster with the applied objects and these Kustomizations, all of them ready. */
function cluster(isFollowed: boolean, kustomizations: readonly string[] = []) {
  const applied: KubeObject[] = [];
  const status = { conditions: [{ type: 'Ready', status: 'True' }] };
  const client = {
    apply: async (one: KubeObject) => (applied.push(one), one),
    get: async (apiVersion: string, kind: string, name: string) => {
      const there = applied.find((one) => one.kind === kind && one.metadata.name === name);
      const known = kustomizations.includes(name) ? { apiVersion, kind, metadata: { name } } : there;
      return known === undefined ? undefined : { ...known, status };
    },
  } as unknown as KubeClient;
  const plan = installPlatform({ kube: (use) => use(client), layers, isFollowed, after: ['flux'] });
  return { applied, plan, step: (id: string) => plan.find((one) => one.id === `platform/${id}`)! };
}

describe('installPlatform', () => {
  it('orders each layer after its dependencies', () => {
    const { step } = cluster(false);
    expect(step('cilium').after).toEqual(['flux']);
    expect(step('linstor').after).toEqual(['flux', 'platform/cert-manager-config', 'platform/snapshot-controller']);
  });

  it('applies a layer when there is no Flux source, and verifies it by reading', async () => {
    const { step, applied } = cluster(false);
    const cilium = step('cilium');
    expect(await cilium.check(never, signal)).toMatchObject({ kind: 'todo' });
    await cilium.apply!(undefined, signal);
    expect(applied.map(({ kind }) => kind)).toEqual(['HelmRepository', 'HelmChart', 'HelmRelease']);
    expect(await cilium.check({ ...never, uncertain: true }, signal)).toEqual({ kind: 'done' });
  });

  it('applies nothing when there is a Flux source, and reports what is not committed', async () => {
    const { step } = cluster(true);
    expect(step('cilium').apply).toBeUndefined();
    expect(await step('cilium').check(never, signal)).toMatchObject({
      kind: 'blocked',
      reason: mentioning('flux-system/cilium', 'rackwright platform render'),
    });
  });

  it('is done with a Flux source when the Kustomization and its objects are ready', async () => {
    const { step } = cluster(true, ['cilium']);
    expect(await step('cilium').check(never, signal)).toEqual({ kind: 'done' });
  });
});
