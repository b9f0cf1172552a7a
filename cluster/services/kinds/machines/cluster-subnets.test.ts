import { describe, expect, it } from 'vitest';
import { rackWith } from '../../../../test/catalog/rack-with.ts';
import { platformFacts } from '../../../catalog/platform-facts.ts';
import { clusterSubnets } from './cluster-subnets.ts';

describe('subnets of a tenant cluster', () => {
  const facts = platformFacts(rackWith({}), []);

  it.each([
    ['the defaults', {}, '10.243.0.0/16'],
    ['alternatives when host pods use the defaults', { podSubnet: '10.243.0.0/16' }, '172.28.0.0/16'],
    [
      'alternatives when host Services have addresses in the defaults',
      { serviceAddresses: ['10.95.0.7-10.95.0.9'] },
      '172.28.0.0/16',
    ],
    [
      'alternatives when machines have addresses in the defaults',
      { podSubnet: '172.16.0.0/12', controlPlanes: ['10.243.0.11'] },
      '192.168.0.0/17',
    ],
  ])('are %s', (_, changed, pods) => {
    expect(clusterSubnets({ ...facts, ...changed })[0]).toBe(pods);
  });
});
