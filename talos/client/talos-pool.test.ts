import { create } from '@bufbuild/protobuf';
import { status } from '@grpc/grpc-js';
import { afterEach, beforeAll, beforeEach, describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { MachineService } from '../gen/machine/machine_pb.ts';
import { type CertificateAndKey, createCa } from '../keys/certificates/certificate.ts';
import { createAdminKeys } from '../keys/certificates/client-certificate.ts';
import { serveTalos, type TalosServer } from '../testing/serve-talos.ts';
import { trueRandom } from '../testing/true-random.ts';
import type { TalosTarget } from '../wire/open-channel.ts';
import type { TalosClient } from './talos-client.ts';
import { TalosPool } from './talos-pool.ts';

/** OpenSSL validates certificates against the real clock. */
const ports = { clock: Object.assign(new VirtualClock(), { now: () => new Date() }), random: trueRandom };
const { method } = MachineService;

let authority: CertificateAndKey;
let servers: TalosServer[];
let pool: TalosPool;
let target: TalosTarget;

/** The server reports the client's address and port as its version, which identifies the connection. */
async function serve(port = 0): Promise<TalosTarget> {
  const server = await serveTalos({
    authority,
    clock: ports.clock,
    demandsClientCertificate: true,
    at: { address: '127.0.0.1', port },
    machine: {
      version: (call, answer) =>
        answer(null, create(method.version.output, { messages: [{ version: { tag: call.getPeer() } }] })),
      reboot: (_, answer) => answer(null, create(method.reboot.output)),
      applyConfiguration: (_, answer) => answer(null, create(method.applyConfiguration.output, { messages: [{}] })),
      bootstrap: (_, answer) => answer({ code: status.UNAVAILABLE, details: 'connection reset' }),
      metaWrite: () => undefined,
    },
  });
  servers.push(server);
  return { address: '127.0.0.1', port: server.port, keys: await createAdminKeys({ osCa: authority }, ports) };
}

async function use<T>(work: (client: TalosClient) => Promise<T>, to = target): Promise<T> {
  const client = pool.connect(to);
  return work(client).finally(() => client.close());
}
const connectionTo = async (to = target) => (await use((client) => client.version(), to)).tag;
const unanswered = (client: TalosClient, options = {}) => client.metaWrite({ key: 12, value: '' }, options);

beforeAll(async () => {
  authority = await createCa({ kind: 'ed25519', organization: 'talos' }, ports);
});
beforeEach(async () => {
  servers = [];
  pool = new TalosPool(1);
  target = await serve();
});
afterEach(() => {
  pool.close();
  for (const server of servers) server.close();
});

describe('TalosPool', () => {
  it('shares one connection among concurrent and later clients', async () => {
    const used = [...(await Promise.all([connectionTo(), connectionTo()])), await connectionTo()];
    expect(new Set(used).size).toBe(1);
  });

  it.each<[string, boolean, (client: TalosClient) => Promise<unknown>]>([
    ['a missing resource', true, (client) => client.cosiGet({ namespace: 'a', type: 'b', id: 'c' })],
    ['a dry run', true, (client) => client.applyConfiguration({ config: '', mode: 'AUTO', dryRun: true })],
    ['a new config', false, (client) => client.applyConfiguration({ config: '', mode: 'AUTO' })],
    ['a reboot', false, (client) => client.reboot()],
    ['a connection error', false, (client) => client.bootstrap().catch(() => undefined)],
    ['a timeout', false, (client) => unanswered(client, { deadline: millis(1) }).catch(() => undefined)],
  ])('after %s, reuses the connection: %s', async (_, isReused, work) => {
    const before = await connectionTo();
    await use(work);
    expect((await connectionTo()) === before).toBe(isReused);
  });

  it('opens a new connection for new credentials', async () => {
    const keys = await createAdminKeys({ osCa: authority }, ports);
    expect(await connectionTo()).not.toBe(await connectionTo({ ...target, keys }));
  });

  it('cancels only the calls of the client that is closed', async () => {
    const [one, other] = [pool.connect(target), pool.connect(target)];
    const before = await other.version();
    const pending = unanswered(one);
    one.close();
    await expect(pending).rejects.toMatchObject({ code: 'talos/cancelled' });
    expect(await other.version()).toEqual(before);
    other.close();
  });

  it('reaches a machine as soon as it is back, without a backoff', async () => {
    const holder = pool.connect(target);
    servers.pop()?.close();
    await expect(connectionTo()).rejects.toMatchObject({ code: 'talos/unreachable' });
    await serve(target.port);
    await expect(connectionTo()).resolves.toContain('127.0.0.1');
    holder.close();
  });

  it('closes the least recently used connection above its limit', async () => {
    const before = await connectionTo();
    await connectionTo(await serve());
    expect(await connectionTo()).not.toBe(before);
  });
});
