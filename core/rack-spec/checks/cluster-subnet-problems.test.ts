import { expect, it } from 'vitest';
import type { RackSpec } from '../rack-spec.ts';
import { clusterSubnetProblems } from './cluster-subnet-problems.ts';

it.each([
  ['10.244.0.0/16', 'none', undefined, []],
  ['10.244.0.0/16', 'flannel', undefined, ['podSubnet']],
  ['10.244.0.0/16', 'none', { profile: 'minimal' }, ['podSubnet']],
  ['10.200.0.0/16', 'none', undefined, ['podSubnet']],
  ['10.200.0.0/15', 'flannel', undefined, []],
])('300 machines in %s with cni %s and platform %j have the problems %j', (podSubnet, cni, platform, keys) => {
  const spec = {
    talos: { version: 'v1.13.9' },
    kubernetes: { version: 'v1.34.1' },
    network: { subnet: '10.0.0.0/22' },
    cluster: { cni },
    machines: Array.from({ length: 300 }, () => ({})),
    platform,
  } as unknown as RackSpec;
  const problems = clusterSubnetProblems(spec, { podSubnet, serviceSubnet: '10.96.0.0/16', nodeMask: 24 });
  expect(problems.map(({ key }) => key)).toEqual(keys);
});
