import { dig, digText, type KubeObject } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';

/**
 * Replicated storage systems that Rackwright does not install: the resource that each operator maintains, and how to
 * read problems from it.
 */
const systems = [
  { apiVersion: 'ceph.rook.io/v1', kind: 'CephCluster', troubleOf: cephProblem },
  { apiVersion: 'longhorn.io/v1beta2', kind: 'Volume', troubleOf: longhornProblem },
] as const;

/**
 * Rook copies `ceph status` into the resource about once a minute. Until the first copy the health is unknown, which
 * counts as a problem.
 */
function cephProblem(cluster: KubeObject): string | undefined {
  const health = digText(cluster, 'status', 'ceph', 'health') ?? 'of unknown health';
  if (health === 'HEALTH_OK') return undefined;
  const checks = Object.keys(dig(cluster, 'status', 'ceph', 'details') ?? {});
  return `CephCluster ${cluster.metadata.name} is ${health}${checks.length === 0 ? '' : ` (${checks.join(', ')})`}`;
}

/** A detached volume has the robustness `unknown` and needs none of its replicas. */
function longhornProblem(volume: KubeObject): string | undefined {
  const robustness = digText(volume, 'status', 'robustness');
  const isUnhealthy = robustness === 'degraded' || robustness === 'faulted';
  return isUnhealthy ? `Longhorn volume ${volume.metadata.name} is ${robustness}` : undefined;
}

/**
 * Requires Ceph and Longhorn to have recovered from the previous node's downtime before the next node goes down. Passes
 * if neither is installed.
 */
export const cephLonghornGate = (kube: UseKube): Gate => ({
  id: 'other-storage',
  title: 'Ceph and Longhorn, if installed, have all their replicas',
  hint: 'Run ceph status or kubectl get volumes.longhorn.io -A to see the recovery progress.',
  check: (_found, signal) =>
    kube(async (client) => {
      const problems: string[] = [];
      for (const { apiVersion, kind, troubleOf } of systems)
        problems.push(
          ...(await client.list(apiVersion, kind, undefined, signal)).flatMap((one) => troubleOf(one) ?? []),
        );
      const [first, ...others] = problems;
      if (first === undefined) return pass;
      return wait(others.length === 0 ? first : `${first} (and ${others.length} more unhealthy)`);
    }),
});
