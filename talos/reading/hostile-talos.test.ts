import { create } from '@bufbuild/protobuf';
import { afterEach, beforeAll, describe, expect, it } from 'vitest';
import { millis } from '../../core/values/millis.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { connectTalos } from '../client/talos-client.ts';
import { ListResponseSchema, type State } from '../gen/cosi/resource/state_pb.ts';
import { type CertificateAndKey, createCa } from '../keys/certificates/certificate.ts';
import { observeTalos } from '../testing/observe-talos.ts';
import { serveTalos, type TalosServer } from '../testing/serve-talos.ts';
import { trueRandom } from '../testing/true-random.ts';
import type { GrpcHandlers } from '../wire/grpc-service.ts';
import { ResponseBudget } from '../wire/response-budget.ts';

const clock = Object.assign(new VirtualClock(), { now: () => new Date() });
let authority: CertificateAndKey;
let server: TalosServer | undefined;

beforeAll(async () => {
  authority = await createCa({ kind: 'ed25519', organization: 'talos' }, { clock, random: trueRandom });
});
afterEach(() => server?.close());

type List = NonNullable<GrpcHandlers<typeof State>['list']>;

/** Reads a machine that lists its resources with this handler. */
async function readFrom(list: List) {
  server = await serveTalos({ authority, demandsClientCertificate: false, clock, state: { list } });
  return observeTalos({ address: '127.0.0.1', port: server.port });
}

const resource = (yamlSpec: string) =>
  create(ListResponseSchema, { resource: { metadata: { id: 'x' }, spec: { yamlSpec } } });

describe('an untrusted machine in maintenance mode', () => {
  it('is cut off if its lists never end', async () => {
    let sent = 0;
    const endless: List = (call) => {
      const more = () => {
        while (!call.cancelled && !call.destroyed && call.write(resource('a: 1'))) sent += 1;
      };
      call.on('drain', more);
      more();
    };
    await expect(readFrom(endless)).rejects.toThrow(/Response message parsing error/);
    expect(sent).toBeLessThan(50_000);
  });

  it('times out even if it keeps sending', async () => {
    const dripping: List = (call) => {
      const drip = () => {
        if (call.cancelled || call.destroyed) return;
        call.write(resource('a: 1'));
        setTimeout(drip, 20);
      };
      drip();
    };
    server = await serveTalos({ authority, demandsClientCertificate: false, clock, state: { list: dripping } });
    const client = connectTalos({ address: '127.0.0.1', port: server.port });
    const options = { budget: new ResponseBudget(), deadline: millis(200) };
    await expect(
      client.cosiList({ namespace: 'runtime', type: 'Disks.block.talos.dev' }, options),
    ).rejects.toMatchObject({ code: 'talos/unreachable', isTimeout: true });
    client.close();
  });

  it.each([
    ['large', Array.from({ length: 20_000 }, (_, key) => `k${key}: 1`).join('\n'), 'talos/failed'],
    ['deep', `a: ${'['.repeat(10_000)}`, 'talos/garbled'],
    ['full of aliases', 'a: &a [1, 1]\nb: &b [*a, *a]\nc: [*b, *b]', 'talos/garbled'],
    ['malformed', 'a: "', 'talos/garbled'],
  ])('is rejected if one of its resources is %s', async (_, yaml, code) => {
    const list: List = (call) => {
      call.write(resource(yaml));
      call.end();
    };
    await expect(readFrom(list)).rejects.toMatchObject({ code });
  });
});
