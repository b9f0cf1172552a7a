import { describe, expect, it } from 'vitest';
import { rackWith } from '../../../../test/catalog/rack-with.ts';
import { platformFacts } from '../../../catalog/platform-facts.ts';
import { clusterSubnets } from './cluster-subnets.ts';

describe('subnets of a cluster of a tenant', () => {
  const facts = platformFacts(rackWith({}), []);

  it.each([
    ['those that are usual', {}, '10.243.0.0/16'],
    ['others where pods here have the usual ones', { podSubnet: '10.243.0.0/16' }, '172.28.0.0/16'],
    [
      'others where Services here get addresses in them',
      { serviceAddresses: ['10.95.0.7-10.95.0.9'] },
      '172.28.0.0/16',
    ],
    [
      'others where machines have theirs in them',
      { podSubnet: '172.16.0.0/12', controlPlanes: ['10.243.0.11'] },
      '192.168.0.0/17',
    ],
  ])('are %s', (_, changed, pods) => {
    expect(clusterSubnets({ ...facts, ...changed })[0]).toBe(pods);
  });
});
