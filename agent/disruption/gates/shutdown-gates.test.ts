import { describe, expect, it } from 'vitest';
import { healthySpec as spec } from '../../../installer/preflight/testing/healthy-rack.ts';
import { clusterLock } from '../../../rack/access/cluster-lock.ts';
import { VirtualClock } from '../../../test/fakes/virtual-clock.ts';
import { strictDisruptionPolicy } from './disruption-policy.ts';
import { type ShutdownGateDeps, shutdownGates } from './shutdown-gates.ts';

const clock = new VirtualClock();
const kube = () => Promise.reject(new Error('is not asked'));
const deps: ShutdownGateDeps = {
  spec,
  clock,
  cluster: { kube },
  queryEtcd: kube,
  claim: clusterLock({ kube, clock, own: 'a test' }),
};
const finalOf = (role: string) =>
  shutdownGates(spec.machines.find((entry) => entry.role === role)!, deps, strictDisruptionPolicy)
    .filter(({ isFinal }) => isFinal)
    .map(({ id }) => id);

describe('shutdownGates', () => {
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
