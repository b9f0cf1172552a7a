import { expect, it } from 'vitest';
import { vipsInConfig } from './config-vips.ts';

it.each([
  ['{ apiVersion: v1alpha1, kind: Layer2VIPConfig, name: 10.0.0.9, link: eth0 }', ['10.0.0.9']],
  ['{ version: v1alpha1, machine: { network: { interfaces: [{ vip: { ip: 10.0.0.9 } }] } } }', ['10.0.0.9']],
  [
    '{ version: v1alpha1, machine: { network: { interfaces: [{ vlans: [{ vip: { ip: 10.0.0.9 } }] }] } } }',
    ['10.0.0.9'],
  ],
  ['{ version: v1alpha1, machine: { certSANs: [10.0.0.9] } }', []],
])('%s has the VIPs %j', (config, addresses) => {
  expect(vipsInConfig(config)).toEqual(addresses);
});
