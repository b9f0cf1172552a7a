import { gzipSync } from 'node:zlib';
import { create } from '@bufbuild/protobuf';
import { status } from '@grpc/grpc-js';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { DataSchema } from '../gen/common/common_pb.ts';
import { EventSchema } from '../gen/machine/event_pb.ts';
import {
  ApplyConfigurationResponseSchema,
  EtcdMemberListResponseSchema,
  ApplyConfigurationRequest_Mode as Mode,
  ServiceListResponseSchema,
  VersionResponseSchema,
} from '../gen/machine/machine_pb.ts';
import { type CertificateAndKey, createCa } from '../keys/certificates/certificate.ts';
import { createAdminKeys } from '../keys/certificates/client-certificate.ts';
import type { TalosKeys } from '../keys/talos-keys.ts';
import { serveTalos, type TalosServer, type TalosServerOptions } from '../testing/serve-talos.ts';
import { trueRandom } from '../testing/true-random.ts';
import { connectTalos, type TalosClient } from './talos-client.ts';

/** OpenSSL validates certificates against the real clock. */
const clock = Object.assign(new VirtualClock(), { now: () => new Date() });
const ports = { clock, random: trueRandom };
const secret = 'top.secret.token';
const largestId = 2n ** 64n - 1n;

/** The tar header and content of a 3-byte kubeconfig. */
const archive = Buffer.alloc(515);
archive.write('00000000003\0', 124);
archive.write('k8s', 512);

const machine: TalosServerOptions['machine'] = {
  applyConfiguration: ({ request: { data, mode } }, answer) => {
    const text = Buffer.from(data).toString();
    if (text.includes('refuse me')) {
      answer({ code: status.INVALID_ARGUMENT, details: `unknown keys found:\n${text}` });
      return;
    }
    const used = mode === Mode.AUTO ? Mode.NO_REBOOT : mode;
    answer(null, create(ApplyConfigurationResponseSchema, { messages: [{ warnings: ['careful'], mode: used }] }));
  },
  bootstrap: (_, answer) => answer({ code: status.ALREADY_EXISTS, details: 'etcd data directory is not empty' }),
  etcdMemberList: (_, answer) =>
    answer(
      null,
      create(EtcdMemberListResponseSchema, {
        messages: [{ members: [{ id: largestId, hostname: 'node-1', peerUrls: ['https://10.0.0.11:2380'] }] }],
      }),
    ),
  kubeconfig: (call) => {
    const bytes = gzipSync(archive);
    call.write(create(DataSchema, { bytes: bytes.subarray(0, 10) }));
    call.write(create(DataSchema, { bytes: bytes.subarray(10) }));
    call.end();
  },
  serviceList: (_, answer) =>
    answer(
      null,
      create(ServiceListResponseSchema, {
        messages: [
          {
            services: [
              { id: 'etcd', state: 'Preparing', events: { events: [{ msg: 'first' }, { msg: 'Running pre state' }] } },
              { id: 'apid', state: 'Running', health: { healthy: true } },
              { id: 'udevd', state: 'Running', health: { unknown: true } },
            ],
          },
        ],
      }),
    ),
  version: (_, answer) =>
    answer(null, create(VersionResponseSchema, { messages: [{ version: { tag: 'v1.13.9', arch: 'amd64' } }] })),
};

const anAddress = { data: { typeUrl: 'talos/runtime/machine.AddressEvent', value: new Uint8Array() } };

describe('connectTalos', () => {
  let authority: CertificateAndKey;
  let foreignKeys: TalosKeys;
  let server: TalosServer;
  let client: TalosClient;

  beforeAll(async () => {
    authority = await createCa({ kind: 'ed25519', organization: 'talos' }, ports);
    const foreign = await createCa({ kind: 'ed25519', organization: 'talos' }, ports);
    foreignKeys = await createAdminKeys({ osCa: foreign }, ports);
    const keys = await createAdminKeys({ osCa: authority }, ports);
    server = await serveTalos({
      authority,
      demandsClientCertificate: true,
      clock,
      machine,
      resources: [
        { type: 'MachineStatuses.runtime.talos.dev', id: 'machine', yaml: 'stage: running\n' },
        { type: 'Disks.block.talos.dev', id: 'sda', yaml: 'serial: S1\n' },
        { type: 'Disks.block.talos.dev', id: 'sdb', yaml: '{ not: [yaml' },
      ],
      unknownTypes: ['BootIDs.runtime.talos.dev'],
    });
    client = connectTalos({ address: '127.0.0.1', port: server.port, keys });
  });

  afterAll(() => {
    client.close();
    server.close();
  });

  it('gets a resource, or undefined if it does not exist', async () => {
    const kind = { namespace: 'runtime', type: 'MachineStatuses.runtime.talos.dev' };
    expect(await client.cosiGet({ ...kind, id: 'machine' })).toMatchObject({
      id: 'machine',
      spec: { stage: 'running' },
    });
    expect(await client.cosiGet({ ...kind, id: 'nobody' })).toBeUndefined();
  });

  it('fails to list a malformed resource or an unsupported type', async () => {
    const namespace = 'runtime';
    await expect(client.cosiList({ namespace, type: 'Disks.block.talos.dev' })).rejects.toMatchObject({
      code: 'talos/garbled',
    });
    await expect(client.cosiList({ namespace, type: 'BootIDs.runtime.talos.dev' })).rejects.toMatchObject({
      code: 'talos/not-supported',
    });
  });

  it('returns the apply mode that Talos used', async () => {
    expect(await client.applyConfiguration({ config: 'version: v1alpha1\n', mode: 'AUTO' })).toEqual({
      mode: 'NO_REBOOT',
      details: '',
      warnings: ['careful'],
    });
  });

  it('quotes why Talos rejected a config, with secrets redacted', async () => {
    const config = `machine:\n  token: ${secret}\n  typo: refuse me\n`;
    const refusal = client.applyConfiguration({ config, mode: 'AUTO' });
    await expect(refusal).rejects.toMatchObject({
      code: 'talos/refused',
      message: expect.stringContaining('typo: refuse me') as string,
    });
    await expect(refusal).rejects.not.toMatchObject({ message: expect.stringContaining(secret) as string });
  });

  it('distinguishes a repeated bootstrap from a failed one', async () => {
    await expect(client.bootstrap()).rejects.toMatchObject({ code: 'talos/already-exists', kind: 'operator' });
  });

  it('preserves all 64 bits of an etcd member ID', async () => {
    expect(await client.etcdMembers()).toEqual([
      { id: largestId, hostname: 'node-1', peerUrls: ['https://10.0.0.11:2380'], clientUrls: [], isLearner: false },
    ]);
  });

  it('returns the state and last message of each service', async () => {
    expect(await client.services()).toEqual([
      { id: 'etcd', state: 'Preparing', lastMessage: 'Running pre state', messages: ['first', 'Running pre state'] },
      { id: 'apid', state: 'Running', isHealthy: true, lastMessage: '', messages: [] },
      { id: 'udevd', state: 'Running', lastMessage: '', messages: [] },
    ]);
  });

  it('reads the version and reassembles the kubeconfig from chunks', async () => {
    expect(await client.version()).toEqual({ tag: 'v1.13.9', arch: 'amd64', platform: '' });
    expect(await client.kubeconfig()).toBe('k8s');
  });

  it('rejects a server certificate signed by another CA', async () => {
    const untrusted = connectTalos({ address: '127.0.0.1', port: server.port, keys: foreignKeys });
    await expect(untrusted.version()).rejects.toMatchObject({ code: 'talos/foreign-certificate', kind: 'operator' });
    untrusted.close();
  });

  it('rejects a server certificate issued for another address', async () => {
    const keys = await createAdminKeys({ osCa: authority }, ports);
    const other = await serveTalos({
      authority,
      demandsClientCertificate: true,
      certifiedAddress: '10.0.0.99',
      clock,
      machine,
    });
    const elsewhere = connectTalos({ address: '127.0.0.1', port: other.port, keys });
    await expect(elsewhere.version()).rejects.toMatchObject({
      code: 'talos/other-node',
      kind: 'environment',
      message: expect.stringContaining("127.0.0.1 is not in the cert's list: 10.0.0.99") as string,
    });
    other.close();
    elsewhere.close();
  });

  it('reports that a client certificate is required', async () => {
    const unreachableClient = connectTalos({ address: '127.0.0.1', port: server.port });
    await expect(unreachableClient.version()).rejects.toMatchObject({
      code: 'talos/certificate-required',
      kind: 'operator',
    });
    unreachableClient.close();
  });

  it('treats a closed port as retryable', async () => {
    const absent = connectTalos({ address: '127.0.0.1', port: 1 });
    await expect(absent.version()).rejects.toMatchObject({ code: 'talos/unreachable', kind: 'environment' });
    absent.close();
  });

  it('cancels a call when its signal aborts', async () => {
    const signal = AbortSignal.abort();
    await expect(client.version({ signal })).rejects.toMatchObject({ code: 'talos/cancelled', kind: 'environment' });
    await expect(client.kubeconfig({ signal })).rejects.toMatchObject({ code: 'talos/cancelled' });
  });

  it('cancels pending calls on close and refuses new ones', async () => {
    const asked = Promise.withResolvers<true>();
    const unresponsive = await serveTalos({
      authority,
      demandsClientCertificate: false,
      clock,
      machine: {
        version: () => asked.resolve(true),
        events: (call) => void call.write(create(EventSchema, anAddress)),
      },
    });
    const closing = connectTalos({ address: '127.0.0.1', port: unresponsive.port });
    const events = closing.events();
    await events.next();
    const inProgress = [closing.version(), events.next()];
    await asked.promise;
    closing.close();
    for (const call of [...inProgress, closing.version(), closing.kubeconfig()]) {
      await expect(call).rejects.toMatchObject({ code: 'talos/cancelled' });
    }
    unresponsive.close();
  });

  it('fails an unanswered call at its deadline', async () => {
    const unresponsive = await serveTalos({
      authority,
      demandsClientCertificate: false,
      clock,
      machine: { version: () => undefined },
    });
    const waiting = connectTalos({ address: '127.0.0.1', port: unresponsive.port });
    await expect(waiting.version({ deadline: millis(1) })).rejects.toMatchObject({
      code: 'talos/unreachable',
      isTimeout: true,
    });
    waiting.close();
    unresponsive.close();
  });

  it('refuses TRY in maintenance mode, where Talos would install and then discard the config', async () => {
    const unreachableClient = connectTalos({ address: '127.0.0.1', port: 1 });
    const attempt = unreachableClient.applyConfiguration({ config: 'machine: {}', mode: 'TRY' });
    await expect(attempt).rejects.toMatchObject({ code: 'talos/refused' });
    unreachableClient.close();
  });

  describe('a stream', () => {
    const quiet: TalosServerOptions['machine'] = {
      // Sends one chunk, then stalls.
      read: (call) => void call.write(create(DataSchema, { bytes: Buffer.from('piece') })),
      events: () => undefined,
      etcdSnapshot: (call) => {
        call.write(create(DataSchema, { bytes: Buffer.from('half') }));
        call.emit('error', { code: status.UNAVAILABLE, details: 'etcdserver: leader changed' });
      },
    };
    let unresponsive: TalosServer;
    let waiting: TalosClient;
    beforeAll(async () => {
      unresponsive = await serveTalos({ authority, demandsClientCertificate: false, clock, machine: quiet });
      waiting = connectTalos({ address: '127.0.0.1', port: unresponsive.port });
    });
    afterAll(() => {
      waiting.close();
      unresponsive.close();
    });
    const late = { code: 'talos/unreachable', isTimeout: true };

    it('fails if it stalls midway', async () => {
      const pieces = waiting.readFile('/x', { deadline: millis(100) });
      await expect(Array.fromAsync(pieces)).rejects.toMatchObject(late);
    });

    it('fails if it never starts, even if it is endless', async () => {
      await expect(waiting.events({}, { deadline: millis(1) }).next()).rejects.toMatchObject(late);
    });

    it('yields what it received before failing', async () => {
      const seen: string[] = [];
      const read = async () => {
        for await (const piece of waiting.etcdSnapshot()) seen.push(Buffer.from(piece).toString());
      };
      await expect(read()).rejects.toMatchObject({ code: 'talos/unreachable', kind: 'environment' });
      expect(seen).toEqual(['half']);
    });

    it('ends when its signal aborts, even while idle', async () => {
      const leave = new AbortController();
      const pieces = waiting.readFile('/x', { signal: leave.signal });
      await pieces.next();
      const next = pieces.next();
      leave.abort();
      await expect(next).rejects.toMatchObject({ code: 'talos/cancelled' });
    });
  });
});
