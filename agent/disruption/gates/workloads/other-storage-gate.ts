import { dig, digText, type KubeObject } from '../../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../../core/plan/gate.ts';
import type { UseKube } from '../../../../rack/access/cluster-access.ts';

/** Storage that replicates and that we do not set up, a row each: what its operator writes into Kubernetes, and what is wrong by that. */
const systems = [
  { apiVersion: 'ceph.rook.io/v1', kind: 'CephCluster', troubleOf: cephTrouble },
  { apiVersion: 'longhorn.io/v1beta2', kind: 'Volume', troubleOf: longhornTrouble },
] as const;

/** Rook copies `ceph status` there about once a minute; before the first time nothing is known, and that is not well. */
function cephTrouble(cluster: KubeObject): string | undefined {
  const health = digText(cluster, 'status', 'ceph', 'health') ?? 'of unknown health';
  if (health === 'HEALTH_OK') return undefined;
  const checks = Object.keys(dig(cluster, 'status', 'ceph', 'details') ?? {});
  return `Ceph ${cluster.metadata.name} is ${health}${checks.length === 0 ? '' : ` (${checks.join(', ')})`}`;
}

/** One that nobody has attached is `unknown`, and needs none of its replicas. */
function longhornTrouble(volume: KubeObject): string | undefined {
  const robustness = digText(volume, 'status', 'robustness');
  const isIll = robustness === 'degraded' || robustness === 'faulted';
  return isIll ? `the Longhorn volume ${volume.metadata.name} is ${robustness}` : undefined;
}

/** Ceph and Longhorn have made up for the last machine that was away before the next one goes. Passes where there is neither. */
export const otherStorageGate = (kube: UseKube): Gate => ({
  id: 'other-storage',
  title: 'Ceph and Longhorn, where they run, have all their copies',
  hint: 'ceph status, or kubectl get volumes.longhorn.io -A, shows how far they are.',
  check: (_found, signal) =>
    kube(async (client) => {
      const troubles: string[] = [];
      for (const { apiVersion, kind, troubleOf } of systems)
        troubles.push(
          ...(await client.list(apiVersion, kind, undefined, signal)).flatMap((one) => troubleOf(one) ?? []),
        );
      const [first, ...others] = troubles;
      if (first === undefined) return pass;
      return wait(others.length === 0 ? first : `${first}, and ${others.length} more are not well`);
    }),
});
