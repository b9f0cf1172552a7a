import os from 'node:os';
import { create } from '@bufbuild/protobuf';
import { type Metadata, status } from '@grpc/grpc-js';
import { afterEach, beforeAll, beforeEach, describe, expect, it, vi } from 'vitest';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { connectTalos, type TalosClient } from '../../client/talos-client.ts';
import { TalosPool } from '../../client/talos-pool.ts';
import { MachineService } from '../../gen/machine/machine_pb.ts';
import { type CertificateAndKey, createCa } from '../../keys/certificates/certificate.ts';
import { createAdminKeys } from '../../keys/certificates/client-certificate.ts';
import type { TalosKeys } from '../../keys/talos-keys.ts';
import { serveTalos, type TalosServer } from '../../testing/serve-talos.ts';
import { trueRandom } from '../../testing/true-random.ts';
import type { HostPort } from '../open-channel.ts';

/** Whether this computer appears to have the loopback interface, on which the machines are. */
const link = { isOnLink: false };
const interfaces = os.networkInterfaces();

/** OpenSSL validates certificates against the real clock. */
const ports = { clock: Object.assign(new VirtualClock(), { now: () => new Date() }), random: trueRandom };
const { method } = MachineService;
const address = '127.0.0.1';

const dialing = (error: string) =>
  `connection error: desc = "transport: Error while dialing: dial tcp ${address}:50000: connect: ${error}"`;

interface Node extends TalosServer, HostPort {
  readonly port: number;
  /** What it does with a proxied call: pass it on, fail it with this text, or go down. */
  onProxied: 'forward' | 'crash' | { readonly fail: string };
  /** Limits `onProxied` to one method. */
  only?: string;
}

let authority: CertificateAndKey;
let keys: TalosKeys;
let nodes: Node[];
let reboots: string[];
let closables: { close(): void }[];
let worker: HostPort;

/** Serves an API that reports as its version who answered, and for whom. */
async function serve(name: string): Promise<Node> {
  const handle =
    <Reply>(call: string, reply: (tag: string) => Reply) =>
    ({ metadata }: { metadata: Metadata }, answer: (error: object | null, reply?: Reply) => void) => {
      const isProxied = metadata.get('node').length > 0;
      const action = isProxied && (node.only ?? call) === call ? node.onProxied : 'forward';
      if (call === 'Reboot') reboots.push(name);
      if (action === 'crash') node.close();
      else if (action === 'forward') answer(null, reply(isProxied ? `via ${name}` : name));
      else answer({ code: status.UNAVAILABLE, details: action.fail });
    };
  const server = await serveTalos({
    authority,
    clock: ports.clock,
    demandsClientCertificate: true,
    machine: {
      version: handle('Version', (tag) => create(method.version.output, { messages: [{ version: { tag } }] })),
      mounts: handle('Mounts', (filesystem) =>
        create(method.mounts.output, { messages: [{ stats: [{ filesystem }] }] }),
      ),
      reboot: handle('Reboot', (actorId) => create(method.reboot.output, { messages: [{ actorId }] })),
    },
  });
  const node: Node = { ...server, address, onProxied: 'forward' };
  closables.push(server);
  return node;
}

function connect(target = worker): TalosClient {
  const pool = new TalosPool(8, () => nodes);
  const client = pool.connect({ address, port: target.port ?? 0, keys });
  closables.push(client, pool);
  return client;
}
const answerer = async (client: TalosClient) => (await client.version()).tag;
const cp = (number: number): Node => nodes[number - 1] as Node;

beforeAll(async () => {
  authority = await createCa({ kind: 'ed25519', organization: 'talos' }, ports);
  keys = await createAdminKeys({ osCa: authority }, ports);
});
beforeEach(async () => {
  [reboots, closables, link.isOnLink] = [[], [], false];
  vi.spyOn(os, 'networkInterfaces').mockImplementation(() => (link.isOnLink ? interfaces : {}));
  nodes = [await serve('cp-1'), await serve('cp-2')];
  const closed = await serve('closed');
  closed.close();
  worker = closed;
});
afterEach(() => {
  vi.restoreAllMocks();
  for (const one of closables) one.close();
});

/** On a busy computer a control plane can miss its head start, so tests must not depend on which one is chosen. */
async function proxiedClient(): Promise<{ client: TalosClient; used: Node; other: string }> {
  const client = connect();
  const isFirst = (await answerer(client)) === 'via cp-1';
  return { client, used: cp(isFirst ? 1 : 2), other: isFirst ? 'via cp-2' : 'via cp-1' };
}

describe('a machine that can be dialled', () => {
  it('is called directly, and not through a control plane once it is down', async () => {
    const own = await serve('worker');
    const client = connect(own);
    expect(await answerer(client)).toBe('worker');
    own.close();
    await expect(client.version()).rejects.toMatchObject({ code: 'talos/unreachable' });
  });
});

describe('a machine that cannot be dialled', () => {
  it('is reached through a control plane that is up', async () => {
    cp(1).close();
    expect(await answerer(connect())).toBe('via cp-2');
  });

  it('is reached through another control plane if one is cut off from it', async () => {
    cp(1).onProxied = { fail: dialing('no route to host') };
    expect(await answerer(connect())).toBe('via cp-2');
  });

  it('has a read repeated if the control plane goes down during it', async () => {
    const { client, used, other } = await proxiedClient();
    used.onProxied = 'crash';
    expect(await answerer(client)).toBe(other);
  });

  it('has its mounts read again if the control plane goes down meanwhile', async () => {
    const { client, used, other } = await proxiedClient();
    Object.assign(used, { onProxied: 'crash', only: 'Mounts' });
    expect(await client.mountSources()).toEqual([other]);
  });

  it('gets a reboot once if its control plane went down before', async () => {
    const { client, used, other } = await proxiedClient();
    used.close();
    expect(await client.reboot()).toBe(other);
    expect(reboots).toHaveLength(1);
  });

  it.each<Node['onProxied']>(['crash', { fail: 'error reading from server: EOF' }])(
    'does not get a reboot again after it was sent: %j',
    async (onProxied) => {
      for (const node of nodes) Object.assign(node, { onProxied, only: 'Reboot' });
      await expect(connect().reboot()).rejects.toMatchObject({ code: 'talos/proxy-failed', kind: 'environment' });
      expect(reboots).toHaveLength(1);
    },
  );

  it.each([
    [dialing('connection refused'), { code: 'talos/unreachable', isTimeout: false }],
    [dialing('no route to host'), { code: 'talos/unreachable', isTimeout: false }],
    [dialing('i/o timeout'), { code: 'talos/unreachable', isTimeout: true }],
    [dialing('network is unreachable'), { code: 'talos/proxy-failed', isTimeout: true }],
    [
      'connection error: desc = "transport: authentication handshake failed: tls: failed to verify certificate: x509: certificate signed by unknown authority"',
      { code: 'talos/foreign-certificate' },
    ],
  ])('is classified by the error of the control plane: %s', async (fail, fault) => {
    cp(1).close();
    cp(2).onProxied = { fail };
    await expect(connect().version()).rejects.toMatchObject(fault);
  });

  it('is unknown, not unreachable, if no control plane responds', async () => {
    for (const node of nodes) node.close();
    await expect(connect().version()).rejects.toMatchObject({ code: 'talos/proxy-failed', isTimeout: true });
  });

  it('is unreachable without a control plane if it is on the local subnet', async () => {
    link.isOnLink = true;
    for (const node of nodes) node.close();
    await expect(connect().version()).rejects.toMatchObject({ code: 'talos/unreachable', isTimeout: false });
  });

  it('is unknown even on the local subnet if it needed a control plane before', async () => {
    link.isOnLink = true;
    const { client } = await proxiedClient();
    for (const node of nodes) node.close();
    await expect(client.version()).rejects.toMatchObject({ code: 'talos/proxy-failed' });
  });
});

describe('via', () => {
  it('proxies calls to a machine that could be dialled', async () => {
    const client = connectTalos({ address, port: (await serve('worker')).port, keys, via: [worker, cp(2)] });
    closables.push(client);
    expect(await answerer(client)).toBe('via cp-2');
  });
});
