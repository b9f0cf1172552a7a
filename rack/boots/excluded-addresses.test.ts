import { describe, expect, it } from 'vitest';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { excludedAddresses } from './excluded-addresses.ts';

const withheld = (dhcp: 'full' | 'firmware') =>
  excludedAddresses({
    boot: { dhcp },
    network: { vip: '10.0.0.10' },
    machines: [{ address: '10.0.0.11', bmc: { address: '10.0.0.111' } }, { address: '10.0.0.12' }],
  } as unknown as RackSpec);

describe('excludedAddresses', () => {
  it('excludes the VIP and BMC addresses, but not reserved machine addresses', () => {
    expect(withheld('full')).toEqual(['10.0.0.10', '10.0.0.111']);
  });

  it('excludes machine addresses when there are no reservations', () => {
    expect(withheld('firmware')).toEqual(['10.0.0.10', '10.0.0.11', '10.0.0.111', '10.0.0.12']);
  });
});
