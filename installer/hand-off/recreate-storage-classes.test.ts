import { describe, expect, it } from 'vitest';
import { dig, type KubeClient, type KubeObject, nameOf, platformLayers, readLayer } from '../../cluster/index.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { installPlatform } from '../steps/install-platform.ts';

const { signal } = new AbortController();
const layerFor = (nodes: number) => platformLayers(rackWith({}, nodes)).find(({ id }) => id === 'linstor-config')!;

/** The objects that `manager` applied for one machine, and the step for the same rack with three. */
function grown(manager = 'rackwright', confirmed = true) {
  const status = { conditions: [{ type: 'Available', status: 'True' }] };
  const kept = (one: KubeObject) => ({ ...one, metadata: { ...one.metadata, managedFields: [{ manager }] }, status });
  const there = new Map(layerFor(1).objects.map((one) => [nameOf(one), kept(one)]));
  const applied: string[] = [];
  const client = {
    get: async (_: string, kind: string, name: string) => there.get(`${kind} ${name}`),
    delete: async (_: string, kind: string, name: string) => void there.delete(`${kind} ${name}`),
    async apply(one: KubeObject) {
      expect(dig(there.get(nameOf(one)) ?? one, 'parameters'), 'parameters cannot change').toEqual(one['parameters']);
      there.set(nameOf(one), kept(one));
      applied.push(nameOf(one));
    },
  } as unknown as KubeClient;
  const [step] = installPlatform({ kube: (use) => use(client), layers: [layerFor(3)], isFollowed: false, after: [] });
  async function up(): Promise<string> {
    const verdict = await step!.check({ uncertain: false, confirmed }, signal);
    if (verdict.kind !== 'todo') return verdict.kind;
    await step!.apply!(verdict.found, signal);
    return up();
  }
  const copies = () => dig(there.get('StorageClass replicated'), 'parameters', 'linstor.csi.linbit.com/autoPlace');
  return { up, there, applied, copies, read: () => readLayer(layerFor(3), client, { isFollowed: false }) };
}

describe('a rack without a Flux source that has grown', () => {
  it('is not ready while new volumes get one replica, and `up` fixes only that', async () => {
    const { up, read, applied, copies } = grown();
    expect(await read()).toMatchObject({ reason: expect.stringMatching(/^StorageClass replicated .*up`$/) as string });
    expect([await up(), copies(), applied]).toEqual(['done', '3', ['StorageClass replicated']]);
    expect(await read()).toEqual({ kind: 'ready' });
  });

  it('gets a missing StorageClass, for a new pool or after an interrupted run', async () => {
    const { up, there, copies } = grown();
    there.delete('StorageClass replicated');
    expect([await up(), copies()]).toEqual(['done', '3']);
  });

  it('gets the whole layer if the first run did not see it ready', async () => {
    const { up, applied, copies } = grown('rackwright', false);
    expect([await up(), copies()]).toEqual(['done', '3']);
    expect(applied).toContain('LinstorCluster linstorcluster');
  });

  it('keeps a StorageClass that another manager created', async () => {
    const { up, applied } = grown('kubectl');
    expect([await up(), applied]).toEqual(['done', []]);
  });
});
