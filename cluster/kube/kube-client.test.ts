import { once } from 'node:events';
import type { RequestListener } from 'node:http';
import { createServer as createSecureServer } from 'node:https';
import { type AddressInfo, createServer, type Socket } from 'node:net';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { nodeClock } from '../../bin/adapters/host/node-clock.ts';
import { Fault } from '../../core/fault.ts';
import { millis, seconds } from '../../core/values/millis.ts';
import { serveKube } from '../../simulator/kubernetes/kube-server.ts';
import { KubeStore } from '../../simulator/kubernetes/objects/kube-store.ts';
import { createKubeCredentials, type KubeCredentials } from '../../test/fakes/kube-credentials.ts';
import { connectKube, type KubeClient } from './kube-client.ts';
import type { KubeObject } from './kube-object.ts';

let credentials: KubeCredentials;
let server: Awaited<ReturnType<typeof serveKube>>;
let client: KubeClient;
const life = new AbortController();
const store = new KubeStore({ clock: nodeClock, establishAfter: millis(1), signal: life.signal });

beforeAll(async () => {
  credentials = await createKubeCredentials();
  server = await serveKube(store, {
    address: '127.0.0.1',
    port: 0,
    certPem: credentials.server.crt,
    keyPem: credentials.server.key,
    clientCaPem: credentials.authority.crt,
  });
  client = connectKube(await credentials.kubeconfig(server.port));
});
afterAll(async () => {
  life.abort();
  await client.close();
  await server.close();
});

const configMap = (name: string, data: Record<string, string>, namespace = 'default'): KubeObject => ({
  apiVersion: 'v1',
  kind: 'ConfigMap',
  metadata: { name, namespace },
  data,
});

async function faultOf(pending: Promise<unknown>): Promise<Fault> {
  try {
    await pending;
  } catch (thrown) {
    if (thrown instanceof Fault) return thrown;
    throw thrown;
  }
  throw new Error('no fault');
}

/** Answers every request with HTML, like a proxy that requires a login. */
const loginPage = () => customServer((_, response) => response.end('<html>Please log in'));

async function customServer(listener: RequestListener) {
  const { crt: cert, key } = credentials.server;
  const server = createSecureServer({ cert, key }, listener).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  return { port, close: () => server.close().closeAllConnections() };
}

/** Accepts connections and never responds. */
async function unresponsiveServer() {
  const sockets: Socket[] = [];
  const server = createServer((socket) => sockets.push(socket)).listen(0, '127.0.0.1');
  await once(server, 'listening');
  const { port } = server.address() as AddressInfo;
  const close = () => {
    for (const socket of sockets) socket.destroy();
    return new Promise((resolve) => server.close(resolve));
  };
  return { server, port, close };
}

describe('apply', () => {
  it('creates an object and is idempotent', async () => {
    const first = await client.apply(configMap('twice', { a: '1' }));
    const second = await client.apply(configMap('twice', { a: '1' }));
    expect(first).toMatchObject({ data: { a: '1' } });
    expect(second.metadata.resourceVersion).toBe(first.metadata.resourceVersion);
  });

  it('removes only the fields that it applied before and no longer sets', async () => {
    await client.apply(configMap('less', { a: '1', b: '2' }));
    store.put({ ...configMap('less', { a: '1', b: '2', theirs: '3' }) }, 'somebody');
    expect(await client.apply(configMap('less', { a: '1' }))).toMatchObject({ data: { a: '1', theirs: '3' } });
  });

  it('keeps every CRD field, including those that typed clients rename', async () => {
    const schema = {
      type: 'object',
      properties: { spec: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true, default: {}, enum: [{}] } },
    };
    const crd: KubeObject = {
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'racks.example.com' },
      spec: {
        group: 'example.com',
        scope: 'Cluster',
        names: { kind: 'Rack', plural: 'racks', singular: 'rack' },
        versions: [{ name: 'v1', served: true, storage: true, schema: { openAPIV3Schema: schema } }],
      },
    };
    const applied = await client.apply(crd);
    expect(applied['spec']).toEqual(crd['spec']);
  });

  it('reports the owner of a conflicting field and changes nothing', async () => {
    store.put(configMap('theirs', { a: 'theirs' }), 'kubectl');
    const fault = await faultOf(client.apply(configMap('theirs', { a: 'ours' })));
    expect(fault).toMatchObject({ code: 'kube/conflict', kind: 'operator' });
    expect(fault.message).toContain('conflict with "kubectl"');
    expect(fault.message).toContain('.data.a');
    expect(store.find('v1', 'ConfigMap', 'theirs', 'default')).toMatchObject({ data: { a: 'theirs' } });
  });

  it('treats a missing namespace or kind as transient', async () => {
    const fault = await faultOf(client.apply(configMap('x', {}, 'nowhere')));
    expect(fault).toMatchObject({ code: 'kube/not-found', kind: 'environment' });
    expect(fault.message).toContain('namespaces "nowhere" not found');
    const odd = { apiVersion: 'odd.example.com/v1', kind: 'Odd', metadata: { name: 'a', namespace: 'default' } };
    expect(await faultOf(client.apply(odd))).toMatchObject({ code: 'kube/not-found', kind: 'environment' });
  });

  it('finds a kind that was not served at the first request', async () => {
    const late = { apiVersion: 'late.example.com/v1', kind: 'Late', metadata: { name: 'a' }, spec: {} };
    await faultOf(client.apply(late));
    await client.apply({
      apiVersion: 'apiextensions.k8s.io/v1',
      kind: 'CustomResourceDefinition',
      metadata: { name: 'lates.late.example.com' },
      spec: {
        group: 'late.example.com',
        scope: 'Cluster',
        names: { kind: 'Late', plural: 'lates', singular: 'late' },
        versions: [{ name: 'v1', served: true, storage: true }],
      },
    });
    await expect.poll(() => store.kinds.some(({ kind }) => kind === 'Late')).toBe(true);
    expect(await client.apply(late)).toMatchObject(late);
  });

  it('shows validation errors but never the content of a Secret', async () => {
    const bad = { ...configMap('x', {}), metadata: { name: 'not a name' } };
    const fault = await faultOf(client.apply(bad));
    expect(fault).toMatchObject({ code: 'kube/rejected', kind: 'operator' });
    expect(fault.message).toContain('metadata.name');
    const secret = { apiVersion: 'v1', kind: 'Secret', metadata: { name: 'hunter2 hunter2' }, data: {} };
    const quiet = await faultOf(client.apply({ ...secret, metadata: { ...secret.metadata, managedFields: [] } }));
    expect(quiet.message).toMatch(/: (Invalid|BadRequest)$/);
  });
});

describe('get and list', () => {
  it('return objects unchanged', async () => {
    store.put(configMap('one', { a: '1' }, 'kube-public'));
    store.put(configMap('two', { a: '2' }, 'kube-public'));
    expect(await client.get('v1', 'ConfigMap', 'one', 'kube-public')).toMatchObject(
      configMap('one', { a: '1' }, 'kube-public'),
    );
    const listed = await client.list('v1', 'ConfigMap', 'kube-public');
    expect(listed.map((object) => [object.apiVersion, object.kind, object.metadata.name])).toEqual([
      ['v1', 'ConfigMap', 'one'],
      ['v1', 'ConfigMap', 'two'],
    ]);
    expect((await client.list('v1', 'ConfigMap')).length).toBeGreaterThan(listed.length);
  });

  it('return nothing for a missing object or an unserved kind', async () => {
    expect(await client.get('v1', 'ConfigMap', 'absent', 'default')).toBeUndefined();
    expect(await client.get('apps/v1', 'Odd', 'absent', 'default')).toBeUndefined();
    expect(await client.get('odd.example.com/v1', 'Odd', 'absent')).toBeUndefined();
    expect(await client.list('odd.example.com/v1', 'Odd')).toEqual([]);
  });
});

describe('a connection', () => {
  it('reports whether the API is ready', async () => {
    expect(await client.readyz()).toBe(true);
  });

  it('is forbidden for non-administrators', async () => {
    const untrusted = connectKube(await credentials.kubeconfig(server.port, 'guests'));
    const fault = await faultOf(untrusted.list('v1', 'Node'));
    await untrusted.close();
    expect(fault).toMatchObject({ code: 'kube/forbidden', kind: 'operator' });
  });

  it('rejects client and server certificates of another cluster', async () => {
    const other = await createKubeCredentials();
    const foreign = connectKube(await other.kubeconfig(server.port));
    const fault = await faultOf(foreign.readyz());
    await foreign.close();
    expect(fault.code).toBe('kube/unreachable');
    expect(fault.message).toMatch(/certificate/);
  });

  it('treats an unreachable server as transient', async () => {
    const gone = await unresponsiveServer();
    await gone.close();
    const unreachableClient = connectKube(await credentials.kubeconfig(gone.port));
    const fault = await faultOf(unreachableClient.readyz());
    await unreachableClient.close();
    expect(fault).toMatchObject({ code: 'kube/unreachable', kind: 'environment' });
    expect(fault.message).toContain('ECONNREFUSED');
  });

  it('treats a non-JSON response as transient', async () => {
    const page = await loginPage();
    const there = connectKube(await credentials.kubeconfig(page.port));
    const fault = await faultOf(there.list('v1', 'Node'));
    expect(fault).toMatchObject({ code: 'kube/unreachable', kind: 'environment' });
    expect(fault.message).toContain('JSON');
    await there.close();
    page.close();
  });

  it('returns the response of a Service to a POST, including errors, and waits for a backend', async () => {
    const service = { name: 'program', namespace: 'default', port: 80, path: '/v1/things' };
    const post = () => client.sendToService(service, { body: { size: 1 }, deadline: seconds(5) });
    expect(await faultOf(post())).toMatchObject({ code: 'kube/unavailable', kind: 'environment' });
    const answers = [
      { status: 201, answer: [] },
      { status: 500, answer: [{ message: 'there is one' }] },
    ];
    store.workloads.programs.set('program', () => answers.shift());
    await client.apply({ ...configMap('program', {}), kind: 'Service', spec: { ports: [{ port: 80 }] } });
    expect(await post()).toEqual({ isAccepted: true, answer: [] });
    expect(await post()).toEqual({ isAccepted: false, answer: [{ message: 'there is one' }] });
  });

  it('stops immediately when its signal aborts', async () => {
    const unresponsive = await unresponsiveServer();
    const waiting = connectKube(await credentials.kubeconfig(unresponsive.port));
    const stop = new AbortController();
    unresponsive.server.once('connection', () => stop.abort());
    const fault = await faultOf(waiting.readyz(stop.signal));
    await waiting.close();
    await unresponsive.close();
    expect(fault).toMatchObject({ code: 'kube/unreachable', isTimeout: false });
  });

  it.each([
    ['no YAML', ': :\n -', 'YAML'],
    ['nothing', '', 'YAML'],
    [
      'no cluster',
      'apiVersion: v1\nkind: Config\nclusters: []\nusers: []\ncontexts: []\ncurrent-context: a',
      'context',
    ],
  ])('sends no request with a kubeconfig that has %s', async (_, text, why) => {
    await expect(connectKube(text).readyz()).rejects.toThrow(why);
  });

  it('never shows the key of an invalid kubeconfig', async () => {
    const fault = await faultOf(connectKube('users: [{name: a, user: {client-key-data: c2VjcmV0, : ]}').readyz());
    expect(JSON.stringify(fault, Object.getOwnPropertyNames(fault))).not.toContain('c2VjcmV0');
    expect(fault.cause).toBeUndefined();
  });
});

describe('large and busy clusters', () => {
  /** Runs `use` against a server that gives these responses in turn. Returns the result and the requested URLs. */
  async function against(responses: RequestListener[], use: (kube: KubeClient) => Promise<unknown>) {
    const urls: (string | undefined)[] = [];
    const served = await customServer((request, response) => {
      urls.push(request.url);
      responses.shift()?.(request, response);
    });
    const kube = connectKube(await credentials.kubeconfig(served.port));
    const result = await use(kube).catch((fault: unknown) => (fault as Fault).code);
    await kube.close();
    served.close();
    return { result, urls };
  }
  const page =
    (name: string, token = ''): RequestListener =>
    (_, response) =>
      response.end(JSON.stringify({ metadata: { continue: token }, items: [{ metadata: { name } }] }));
  const refuse =
    (code: number, retryAfter?: string): RequestListener =>
    (_, response) =>
      response.writeHead(code, retryAfter === undefined ? {} : { 'Retry-After': retryAfter }).end('{}');
  const podNames = async (kube: KubeClient) => (await kube.podsOn('n')).map(({ metadata }) => metadata.name);

  it('follows the continue token, and repeats the selector', async () => {
    const first = '/api/v1/pods?fieldSelector=spec.nodeName%3Dn&limit=500';
    expect(await against([page('a', 'x+y'), page('b')], podNames)).toEqual({
      result: ['a', 'b'],
      urls: [first, `${first}&continue=x%2By`],
    });
  });

  it('lists every object of a kind that has more than one page', async () => {
    const names = Array.from({ length: 501 }, (_, at) => `paged-${at}`);
    for (const name of names) await client.apply(configMap(name, {}, 'kube-system'));
    const listed = (await client.list('v1', 'ConfigMap', 'kube-system')).map(({ metadata }) => metadata.name);
    expect(listed.filter((name) => name.startsWith('paged-')).toSorted()).toEqual(names.toSorted());
  });

  it('returns no partial list when the continue token has expired', async () => {
    expect((await against([page('a', 'x'), refuse(410)], podNames)).result).toBe('kube/unavailable');
  });

  it('repeats a request after the time in Retry-After', async () => {
    expect((await against([refuse(429, '1'), page('a')], podNames)).result).toEqual(['a']);
  });

  it.each<[string, RequestListener, (kube: KubeClient) => Promise<unknown>]>([
    ['without Retry-After', refuse(429), podNames],
    ['if the wait exceeds the deadline', refuse(429, '60'), podNames],
    ['for an eviction, which the drain retries', refuse(429, '1'), (kube) => kube.evict('a', 'default')],
  ])('does not repeat a request %s', async (_, refusal, use) => {
    expect((await against([refusal, page('a')], use)).result).toBe('kube/unavailable');
  });

  it('repeats a read on a new connection if the kept one was reset', async () => {
    const reset: RequestListener = ({ socket }) => socket.destroy();
    const twice = async (kube: KubeClient) => [await podNames(kube), await podNames(kube)];
    expect((await against([page('a'), reset, page('b')], twice)).result).toEqual([['a'], ['b']]);
  });
});
