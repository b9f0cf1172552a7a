import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { seconds } from '../../core/values/millis.ts';
import { VirtualClock } from '../../test/fakes/virtual-clock.ts';
import { FakeNetwork } from '../fake-world.fixture.ts';
import { openConflictProbe, parseArpTable } from './probe-lease-conflict.ts';

const table = `IP address       HW type     Flags       HW address            Mask     Device
10.0.0.5         0x1         0x2         52:54:00:AA:00:05     *        eth1
10.0.0.6         0x1         0x0         00:00:00:00:00:00     *        eth1
10.0.0.7         0x1         0x6         52:54:00:aa:00:07     *        eth1
`;

describe('openConflictProbe', () => {
  it('reports whether another host answers ARP for the address', async () => {
    const network = new FakeNetwork();
    let reads = 0;
    const files = {
      readText: async (path: string) => {
        reads += 1;
        return path === '/proc/net/arp' ? table : undefined;
      },
    };
    const prober = await openConflictProbe('10.0.0.1', { network, files, clock: new VirtualClock() });
    const client = '52:54:00:aa:00:07';
    const addresses = ['10.0.0.5', '10.0.0.6', '10.0.0.7', '10.0.0.8'];
    expect(await Promise.all(addresses.map((address) => prober.probe(address, client)))).toEqual([
      true,
      false,
      false,
      false,
    ]);
    expect(network.sent.map(({ to }) => to)).toEqual(addresses.map((address) => ({ address, port: 9 })));
    expect(reads).toBeLessThanOrEqual(addresses.length);
    await prober.close();
    expect(network.openSockets).toEqual([]);
  });
});

it('caches a probe result for a while', async () => {
  const network = new FakeNetwork();
  const clock = new VirtualClock();
  const prober = await openConflictProbe('10.0.0.1', { network, files: { readText: async () => table }, clock });
  const probeOften = () => Promise.all(Array.from({ length: 50 }, () => prober.probe('10.0.0.7', '52:54:00:aa:00:07')));
  expect(new Set(await probeOften())).toEqual(new Set([false]));
  await probeOften();
  expect(network.sent).toHaveLength(1);
  await clock.sleep(seconds(11));
  expect(await prober.probe('10.0.0.7', '52:54:00:aa:00:05')).toBe(true);
  expect(network.sent).toHaveLength(2);
});

describe('parseArpTable', () => {
  it('parses any text without throwing', () => {
    fc.assert(
      fc.property(fc.string(), (text) => {
        expect(parseArpTable(text)).toBeInstanceOf(Map);
      }),
    );
  });
});
