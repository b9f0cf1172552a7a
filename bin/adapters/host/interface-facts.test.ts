import { describe, expect, it } from 'vitest';
import { parseDefaultRoutes, parseInterfaceNames } from './interface-facts.ts';

describe('parseDefaultRoutes', () => {
  it('finds interfaces with an active default route', () => {
    const text = [
      'Iface\tDestination\tGateway \tFlags\tRefCnt\tUse\tMetric\tMask\t\tMTU\tWindow\tIRTT',
      'eth0\t00000000\t010200C0\t0003\t0\t0\t100\t00000000\t0\t0\t0',
      'eth0\t000200C0\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0',
      'eth1\t00000A0A\t00000000\t0001\t0\t0\t0\t00FFFFFF\t0\t0\t0',
      'tun0\t00000000\t00000000\t0001\t0\t0\t0\t00000080\t0\t0\t0',
      'eth2\t00000000\t010300C0\t0000\t0\t0\t100\t00000000\t0\t0\t0',
      '',
    ].join('\n');
    expect([...parseDefaultRoutes(text)]).toEqual(['eth0']);
  });

  it('returns no interfaces for an empty table', () => {
    expect([...parseDefaultRoutes('')]).toEqual([]);
  });
});

it('lists all interfaces in /proc/net/dev', () => {
  const text = 'Inter-|   Receive\n face |bytes    packets\n    lo: 120 2 0\nenp3s0.100:98765432 7 0\n';
  expect(parseInterfaceNames(text)).toEqual(['lo', 'enp3s0.100']);
});
