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

describe('the table of gates', () => {
  it('lets no reason count against the majority of etcd, a second control plane, a broken way back, the only copy or another writer', () => {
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
