import { describe, expect, it } from 'vitest';
import type { KubeClient } from '../../cluster/index.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { millis } from '../../core/values/millis.ts';
import { readBootEntries, type TalosClient } from '../../talos/index.ts';
import type { ClusterAccess } from './cluster-access.ts';
import { ReadCache } from './read-cache.ts';

function setUp() {
  const requests: string[] = [];
  const time = { now: 0 };
  const answer = async (what: string) => {
    requests.push(what);
    return ['a', 'b'].map((name) => ({ metadata: { name }, spec: { nodeName: name } }));
  };
  const client = {
    list: (_: string, kind: string) => answer(kind),
    get: (_: string, kind: string) => answer(kind),
    apply: () => answer('write'),
    getFromService: () => answer('service'),
  } as unknown as KubeClient;
  const readCache = new ReadCache({ monotonic: () => millis(time.now) });
  const { kube } = readCache.cluster({ kube: (use) => use(client) } as ClusterAccess);
  return { asked: requests, time, readCache, kube };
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
    const readCache = new ReadCache({ monotonic: () => millis(0) });
    const { talos } = readCache.cluster({ talos: ({ name }, use) => use(clientAt(name)) } as ClusterAccess);
    const read = (name: string) => talos({ name } as MachineSpec, (client) => readBootEntries(client));
    await readCache.during(() => Promise.all(['a', 'a', 'b'].map(read)));
    await read('a');
    expect(reads).toEqual(['a', 'b', 'a']);
  });

  it.each(['after its first', 'after the first to all others'])(
    'serves a request to a machine early if it is made %s',
    async (when) => {
      const order: string[] = [];
      const readCache = new ReadCache({ monotonic: () => millis(0) });
      const { talos } = readCache.cluster({ talos: (_, use) => use({} as TalosClient) } as ClusterAccess);
      const visit = (name: string) =>
        talos({ name } as MachineSpec, () => new Promise((resolve) => setImmediate(resolve, order.push(name))));
      const names = Array.from({ length: 300 }, (_, at) => `m${at}`);
      const requests = () =>
        when === 'after its first'
          ? names.map((name) => visit(name).then(() => visit(name)))
          : [...names, ...names].map(visit);
      await readCache.during(() => Promise.all(requests()));
      expect(order.lastIndexOf('m0')).toBeLessThan(order.indexOf('m128'));
    },
  );

  it('lists nodes and pods once for all callers', async () => {
    const { asked: requests, readCache, kube } = setUp();
    const of = (name: string) =>
      kube(async (client) => [
        (await client.get('v1', 'Node', name))?.metadata.name,
        (await client.podsOn(name)).length,
      ]);
    expect(await readCache.during(() => Promise.all(['a', 'b', 'c'].map(of)))).toEqual([
      ['a', 1],
      ['b', 1],
      [undefined, 0],
    ]);
    expect(requests).toEqual(['Node', 'Pod']);
  });

  it('caches nothing after its scope ends, even on failure', async () => {
    const { asked: requests, readCache, kube } = setUp();
    const nodes = () => kube((client) => client.list('v1', 'Node'));
    await expect(readCache.during(() => nodes().then(() => Promise.reject(new Error('lost'))))).rejects.toThrow('lost');
    await nodes();
    await nodes();
    expect(requests).toHaveLength(3);
  });

  it('rereads an object after it is written', async () => {
    const { asked: requests, readCache, kube } = setUp();
    const read = () => kube((client) => client.get('v1', 'Lease', 'a', 'b'));
    await readCache.during(async () => {
      await Promise.all([read(), read()]);
      await kube((client) =>
        client.apply({ apiVersion: 'v1', kind: 'Lease', metadata: { name: 'a', namespace: 'b' } }),
      );
      await read();
    });
    expect(requests).toEqual(['Lease', 'write', 'Lease']);
  });

  it('queries a Service again for a caller that polls later', async () => {
    const { asked: requests, time, readCache, kube } = setUp();
    await readCache.during(async () => {
      for (time.now of [0, 100, 5000])
        await kube((client) => client.getFromService({ name: 'linstor', namespace: 'a', port: 1, path: '/' }));
    });
    expect(requests).toHaveLength(2);
  });
});
