import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { millis } from '../../core/values/millis.ts';
import { readBootEntries, type TalosClient } from '../../talos/index.ts';
import type { ClusterAccess } from './cluster-access.ts';
import { ReadCache } from './read-cache.ts';

function site() {
  const asked: string[] = [];
  const time = { now: 0 };
  const answer = async (what: string) => {
    asked.push(what);
    return ['a', 'b'].map((name) => ({ metadata: { name }, spec: { nodeName: name } }));
  };
  const client = {
    list: (_: string, kind: string) => answer(kind),
    get: (_: string, kind: string) => answer(kind),
    apply: () => answer('write'),
    askService: () => answer('service'),
  } as unknown as KubeClient;
  const glance = new ReadCache({ monotonic: () => millis(time.now) });
  const { kube } = glance.cluster({ kube: (use) => use(client) } as ClusterAccess);
  return { asked, time, glance, kube };
}

describe('read cache', () => {
  it('reads the boot entries once per machine during a preview, and afresh after it', async () => {
    const reads: string[] = [];
    const clientAt = (at: string) =>
      ({
        at,
        cosiList: async () => [],
        async *readFile() {
          reads.push(at);
          yield Buffer.alloc(4);
        },
      }) as unknown as TalosClient;
    const glance = new ReadCache({ monotonic: () => millis(0) });
    const { talos } = glance.cluster({ talos: ({ name }, use) => use(clientAt(name)) } as ClusterAccess);
    const read = (name: string) => talos({ name } as MachineSpec, (client) => readBootEntries(client));
    await glance.during(() => Promise.all(['a', 'a', 'b'].map(read)));
    await read('a');
    expect(reads).toEqual(['a', 'b', 'a']);
  });

  it('serves the next request to a machine before the first to all others', async () => {
    const order: string[] = [];
    const glance = new ReadCache({ monotonic: () => millis(0) });
    const { talos } = glance.cluster({ talos: (_, use) => use({} as TalosClient) } as ClusterAccess);
    const visit = (name: string) =>
      talos({ name } as MachineSpec, () => new Promise((resolve) => setImmediate(resolve, order.push(name))));
    const names = Array.from({ length: 300 }, (_, at) => `m${at}`);
    await glance.during(() => Promise.all(names.map((name) => visit(name).then(() => visit(name)))));
    expect(order.lastIndexOf('m0')).toBeLessThan(order.indexOf('m128'));
  });

  it('lists nodes and pods once for all callers', async () => {
    const { asked, glance, kube } = site();
    const of = (name: string) =>
      kube(async (client) => [
        (await client.get('v1', 'Node', name))?.metadata.name,
        (await client.podsOn(name)).length,
      ]);
    expect(await glance.during(() => Promise.all(['a', 'b', 'c'].map(of)))).toEqual([
      ['a', 1],
      ['b', 1],
      [undefined, 0],
    ]);
    expect(asked).toEqual(['Node', 'Pod']);
  });

  it('caches nothing after its scope ends, even on failure', async () => {
    const { asked, glance, kube } = site();
    const nodes = () => kube((client) => client.list('v1', 'Node'));
    await expect(glance.during(() => nodes().then(() => Promise.reject(new Error('lost'))))).rejects.toThrow('lost');
    await nodes();
    await nodes();
    expect(asked).toHaveLength(3);
  });

  it('rereads an object after it is written', async () => {
    const { asked, glance, kube } = site();
    const read = () => kube((client) => client.get('v1', 'Lease', 'a', 'b'));
    await glance.during(async () => {
      await Promise.all([read(), read()]);
      await kube((client) =>
        client.apply({ apiVersion: 'v1', kind: 'Lease', metadata: { name: 'a', namespace: 'b' } }),
      );
      await read();
    });
    expect(asked).toEqual(['Lease', 'write', 'Lease']);
  });

  it('queries a Service again for a caller that polls later', async () => {
    const { asked, time, glance, kube } = site();
    await glance.during(async () => {
      for (time.now of [0, 100, 5000])
        await kube((client) => client.askService({ name: 'linstor', namespace: 'a', port: 1, path: '/' }));
    });
    expect(asked).toHaveLength(2);
  });
});
