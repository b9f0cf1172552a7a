import { describe, expect, it } from 'vitest';
import { mentions } from '../../../test/fakes/mentions.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { addressesNearby, addressesToScan, subnetScan } from './scan-subnets.ts';

const scanOf = (range: string, ...confirmed: string[]) => addressesToScan({ ranges: [range], confirmed });
const never = new AbortController().signal;

describe('addressesToScan', () => {
  it('returns exactly the host addresses of the subnet, given any address in it', () => {
    expect(scanOf('10.0.0.5/30')).toEqual(['10.0.0.5', '10.0.0.6']);
    expect(scanOf('192.168.1.7/32')).toEqual(['192.168.1.7']);
    expect(scanOf('172.16.255.0/24')).toHaveLength(254);
    expect(addressesToScan({ ranges: ['10.0.0.0/30', '10.0.0.0/29'], confirmed: [] })).toHaveLength(6);
  });

  it.each(['10.0.0.0', '10.0.0.0/33', 'fd00::/64', 'rack', ''])('refuses %j', (range) => {
    expect(() => scanOf(range)).toThrow(expect.objectContaining({ code: 'installer/scan-invalid', exitCode: 4 }));
  });

  it.each([
    ['8.8.8.0/24', mentions('8.8.8.0/24')],
    ['172.32.0.0/24', mentions('172.32.0.0/24')],
    ['9.255.255.0/24', mentions('9.255.255.0/24')],
    ['192.168.0.0/15', mentions('192.168.0.0/15', 131_072)],
    ['10.0.0.0/19', mentions('10.0.0.0/19', 8192)],
  ])('requires confirmation for %s', (range, message) => {
    expect(() => scanOf(range)).toThrow(message);
    expect(() => scanOf(range, '10.9.9.0/24')).toThrow(message);
  });

  it('scans a confirmed range, but never more than a /16', () => {
    expect(scanOf('8.8.8.0/30', '8.8.8.0/30')).toEqual(['8.8.8.1', '8.8.8.2']);
    expect(scanOf('10.0.0.0/16', '10.0.0.0/16')).toHaveLength(65_534);
    expect(() => scanOf('10.0.0.0/15', '10.0.0.0/15')).toThrow(
      expect.objectContaining({ code: 'installer/scan-too-large' }),
    );
  });
});

describe('addressesNearby', () => {
  it('covers a rack-sized private subnet, but none that needs an explicit scan', () => {
    expect(addressesNearby('10.0.0.0/24')).toHaveLength(254);
    expect(addressesNearby('192.168.4.0/22')).toHaveLength(1022);
    expect(['10.0.0.0/21', '8.8.8.0/24', 'rack'].map(addressesNearby)).toEqual([[], [], []]);
  });
});

describe('subnetScan', () => {
  const addresses = scanOf('10.0.0.0/23');

  it('probes each address once and inspects only those that respond', async () => {
    const knocks: string[] = [];
    const inspections: string[] = [];
    const scan = subnetScan(addresses, {
      clock: new VirtualClock(),
      knock: (address) => {
        knocks.push(address);
        return address.endsWith('.7') ? Promise.resolve() : Promise.reject(new Error('nobody'));
      },
    });
    await scan(async (address) => {
      inspections.push(address);
      throw new Error('it does not say who it is');
    }, never);
    expect(knocks).toEqual(addresses);
    expect(inspections).toEqual(['10.0.0.7', '10.0.1.7']);
  });

  it('has at most 64 probes in flight and never starts two at once', async () => {
    const clock = new VirtualClock();
    const at: number[] = [];
    let open = 0;
    let most = 0;
    const scan = subnetScan(addresses, {
      clock,
      knock: async (_address, signal) => {
        at.push(clock.monotonic());
        most = Math.max(most, ++open);
        await clock.sleep(2000 as never, signal);
        open -= 1;
        throw new Error('nobody');
      },
    });
    await scan(async () => undefined, never);
    expect(most).toBe(64);
    expect(new Set(at).size).toBe(addresses.length);
  });

  it('stops on abort', async () => {
    const leaving = new AbortController();
    const knocks: string[] = [];
    const scan = subnetScan(addresses, {
      clock: new VirtualClock(),
      knock: async (address) => {
        knocks.push(address);
        if (knocks.length === 3) leaving.abort();
        throw new Error('nobody');
      },
    });
    await scan(async () => undefined, leaving.signal);
    expect(knocks.length).toBeLessThanOrEqual(3 + 64);
  });
});
