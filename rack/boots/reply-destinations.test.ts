import { expect, it } from 'vitest';
import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import { allowedReplyDestinations } from './reply-destinations.ts';

it('allows replies to served subnets and to relays in the rack file', () => {
  const spec = {
    network: { interface: 'eth1', subnet: '10.0.0.0/24' },
    boot: {
      interfaces: ['eth1.40'],
      relayedPools: [{ subnet: '10.7.0.0/24' }],
      relays: ['192.168.4.1'],
    },
  } as unknown as RackSpec;
  const isNear = allowedReplyDestinations(spec, [
    { name: 'eth1.40', ipv4: [{ address: '10.40.0.1', prefixLength: 24 }] },
    { name: 'eth0', ipv4: [{ address: '172.16.0.9', prefixLength: 24 }] },
  ]);
  expect(['10.0.0.9', '10.7.0.1', '10.40.0.7', '192.168.4.1'].filter((one) => !isNear(one))).toEqual([]);
  expect(['192.168.4.2', '172.16.0.1', '8.8.8.8', '10.0.0.255', '255.255.255.255'].filter(isNear)).toEqual([]);
});
