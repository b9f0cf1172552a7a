import { describe, expect, it } from 'vitest';
import { healthySpec as spec } from '../../../installer/checks/testing/healthy-rack.ts';
import { clusterClaim } from '../../../rack/access/cluster-lock.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { noAllowances } from './allowances.ts';
import { type GoingDownDeps, goingDownGates } from './going-down-gates.ts';

const clock = new VirtualClock();
const kube = () => Promise.reject(new Error('is not asked'));
const deps: GoingDownDeps = {
  spec,
  clock,
  cluster: { kube },
  askEtcd: kube,
  claim: clusterClaim({ kube, clock, own: 'a test' }),
};
const finalOf = (role: string) =>
  goingDownGates(spec.machines.find((entry) => entry.role === role)!, deps, noAllowances)
    .filter(({ isFinal }) => isFinal)
    .map(({ id }) => id);

describe('goingDownGates', () => {
  it('cannot be overridden for DRBD, the boot entry, etcd quorum, a second control plane or the cluster lock', () => {
    expect(finalOf('controlplane')).toEqual([
      'drbd',
      'boot-entry',
      'etcd-majority',
      'one-control-plane',
      'cluster-claim',
    ]);
    expect(finalOf('worker')).toEqual(['drbd', 'boot-entry', 'cluster-claim']);
  });
});
