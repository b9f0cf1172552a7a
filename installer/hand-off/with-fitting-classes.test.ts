import { describe, expect, it } from 'vitest';
import { dig, type KubeClient, type KubeObject, nameOf, platformLayers, readLayer } from '../../cluster/index.ts';
import { rackWith } from '../../test/catalog/rack-with.ts';
import { installPlatform } from '../steps/install-platform.ts';

const { signal } = new AbortController();
const layerFor = (nodes: number) => platformLayers(rackWith({}, nodes)).find(({ id }) => id === 'linstor-config')!;

/** What `manager` has applied for a single machine, and the step of a rack that has three by now. */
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

describe('a rack without a source that has grown', () => {
  it('is not ready while new volumes get a single copy, and `up` mends nothing but that', async () => {
    const { up, read, applied, copies } = grown();
    expect(await read()).toMatchObject({ reason: expect.stringMatching(/^StorageClass replicated .*up`$/) as string });
    expect([await up(), copies(), applied]).toEqual(['done', '3', ['StorageClass replicated']]);
    expect(await read()).toEqual({ kind: 'ready' });
  });

  it('gets a class that it lacks: of a new pool, or after a run that was killed in between', async () => {
    const { up, there, copies } = grown();
    there.delete('StorageClass replicated');
    expect([await up(), copies()]).toEqual(['done', '3']);
  });

  it('gets the whole layer where the first run did not see it ready', async () => {
    const { up, applied, copies } = grown('rackwright', false);
    expect([await up(), copies()]).toEqual(['done', '3']);
    expect(applied).toContain('LinstorCluster linstorcluster');
  });

  it('keeps a class that somebody else has made', async () => {
    const { up, applied } = grown('kubectl');
    expect([await up(), applied]).toEqual(['done', []]);
  });
});
