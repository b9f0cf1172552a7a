import { describe, expect, it } from 'vitest';
import type { Network, ProbeUdp } from '../../../core/ports.ts';
import { parseMac } from '../../../core/values/mac-address.ts';
import { seconds } from '../../../core/values/millis.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { findAddressHolder } from './find-address-holder.ts';

const head = 'IP address       HW type     Flags       HW address            Mask     Device\n';
const mac = parseMac('52:54:00:99:00:10')!;

/** Probes 10.99.0.10 while the kernel keeps an ARP entry for it for `remembered` more seconds. */
async function find(remembered: number, knock: 'refused' | 'silent' = 'silent', expected = [mac].slice(1)) {
  const clock = new VirtualClock();
  const network = {
    interfaces: () => [{ name: 'br0', ipv4: [{ address: '10.99.0.1', prefixLength: 24 }] }],
    openUdp: async () => ({ send: () => undefined, close: async () => undefined }),
  } as unknown as Network;
  const flags = () => (clock.monotonic() < seconds(remembered) ? '0x2' : '0x0');
  const files = {
    readText: async () => `${head}10.99.0.10       0x1         ${flags()}         ${mac}     *        br0\n`,
  };
  const knockUdp: ProbeUdp = async () => knock;
  const ports = { clock, network, files, knockUdp, interfaceName: 'br0', expected };
  const answer = await findAddressHolder('10.99.0.10', ports, new AbortController().signal);
  return { answer, after: clock.monotonic() };
}

describe('findAddressHolder', () => {
  it('reports the address as free once a stale ARP entry expires, which takes up to 53 seconds', async () => {
    expect((await find(53)).answer).toEqual({ kind: 'unused' });
    expect((await find(0)).answer).toEqual({ kind: 'unused' });
  });

  it('reports an unknown host at once if it refuses a datagram, and otherwise if its ARP entry persists', async () => {
    const otherHost = { kind: 'in-use', mac };
    const alive = await find(900, 'refused');
    expect(alive.answer).toEqual(otherHost);
    expect(alive.after).toBeLessThan(seconds(1));
    expect((await find(900)).answer).toEqual(otherHost);
  });

  it('reports an expected host at once', async () => {
    const { answer, after } = await find(900, 'silent', [mac]);
    expect(answer).toEqual({ kind: 'in-use', mac });
    expect(after).toBeLessThan(seconds(1));
  });
});
