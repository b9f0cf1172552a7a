import { describe, expect, it } from 'vitest';
import type { UdpOptions, UdpSocket } from '../../../core/ports.ts';
import { millis } from '../../../core/values/millis.ts';
import type { TalosClient } from '../../../talos/index.ts';
import { talosFailed } from '../../../talos/wire/talos-faults.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { readClock } from './probe-clock.ts';
import { decodeSntpAnswer, encodeSntpQuery } from './sntp-message.ts';

const clock = new VirtualClock();
const { signal } = new AbortController();
/** The error from a real machine without an uplink. */
const lost =
  'error querying NTP server "time.cloudflare.com": lookup time.cloudflare.com on 127.0.0.53:53: server misbehaving';

/** A computer at 10.99.0.1, and a machine whose clock is one minute ahead of it. */
function setUp(isReached: boolean) {
  let open: UdpOptions | undefined;
  let answer: Uint8Array = new Uint8Array();
  const network = {
    openUdp: async (options: UdpOptions) => {
      open = options;
      const send = (bytes: Uint8Array) => {
        answer = bytes;
      };
      const close = async () => {
        open = undefined;
      };
      return { local: { address: options.address, port: 33_123 }, send, close } as unknown as UdpSocket;
    },
  };
  const time: TalosClient['time'] = async (server) => {
    if (server === undefined || !isReached) throw talosFailed({ at: '10.99.0.11:50000', call: 'Time', reason: lost });
    expect(server).toBe('10.99.0.1:33123');
    open?.onMessage(encodeSntpQuery(new Uint8Array(8).fill(7)), { address: '10.99.0.11', port: 123 });
    const decoded = decodeSntpAnswer(answer);
    expect(decoded?.cookie).toEqual(new Uint8Array(8).fill(7));
    const local = clock.now().getTime() + 60_000;
    return { server, local, ahead: millis(local - (decoded?.sentAt ?? 0)) };
  };
  const read = () => readClock({ time }, { clock, network, address: '10.99.0.1' }, signal);
  return { read, isOpen: () => open !== undefined };
}

describe('readClock', () => {
  it("compares the machine's clock with this computer when it reaches no NTP server", async () => {
    const { read, isOpen } = setUp(true);
    expect(await read()).toMatchObject({
      kind: 'measured',
      aheadOfUs: 60_000,
      itsServer: { why: expect.stringContaining('server misbehaving') as string },
    });
    expect(isOpen()).toBe(false);
  });

  it('reports the clock as unknown when the machine cannot reach this computer either', async () => {
    const { read, isOpen } = setUp(false);
    expect(await read()).toMatchObject({ kind: 'unknown' });
    expect(isOpen()).toBe(false);
  });
});
