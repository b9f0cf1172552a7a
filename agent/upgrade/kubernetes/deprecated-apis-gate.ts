import { type DeprecatedApi, findWriters, parseDeprecatedApis } from '../../../cluster/index.ts';
import { defineFault, type Fault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { minorNumber } from '../talos/release/talos-version.ts';
import type { KubernetesPolicy } from '../upgrade-policy.ts';
import { queryApiServers } from './query-api-servers.ts';

const stillUsed = defineFault<{ to: string; uses: readonly string[] }>('agent/deprecated-apis', {
  kind: 'operator',
  exitCode: 3,
  title: ({ to, uses }) => `APIs that Kubernetes ${to} removes are in use: ${uses.join('; ')}`,
  state: () => 'No API server was changed, because clients of these APIs would start to fail.',
  remedy: () =>
    'Migrate the clients to a newer API version. An API server reports past use until it restarts, so once the APIs are no longer used, run the same command with --deprecated-apis REASON.',
});

/**
 * Describes each API that was used and is removed by this Kubernetes version: the resource, the version that removes
 * it, and its field managers.
 */
export async function removedApisInUse(
  to: string,
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt' | 'adminKube'>,
  signal: AbortSignal,
): Promise<readonly string[]> {
  // Query every API server: each counts only its own requests since it started. An unreachable one reports nothing.
  const metrics = await queryApiServers(controlPlanes, cluster, (client) => client.metrics(signal));
  const used = new Map<string, DeprecatedApi>();
  for (const api of [...metrics.values()].flatMap(parseDeprecatedApis))
    if (minorNumber(`v${api.removedIn}.0`) <= minorNumber(to)) used.set(`${api.apiVersion} ${api.resource}`, api);
  return (cluster.adminKube ?? cluster.kube)((client) =>
    Promise.all(
      [...used].map(async ([what, api]) => {
        const writers = await findWriters(api, client, signal);
        return `${what}, removed in ${api.removedIn}${writers.length === 0 ? '' : `, written by ${writers.join(', ')}`}`;
      }),
    ),
  );
}

export const deprecatedFault = (to: string, uses: readonly string[]): Fault => stillUsed({ to, uses });

/** Requires that no client uses an API that the new API server no longer serves. */
export const deprecatedApisGate = (
  to: string,
  { deprecatedBecause: reason }: Pick<KubernetesPolicy, 'deprecatedBecause'>,
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt' | 'adminKube'>,
): Gate => ({
  id: 'deprecated-apis',
  title: 'No API that the new Kubernetes version removes is in use',
  hint: 'Every API server is queried for the APIs in use. Run rackwright status to see which one is unreachable.',
  async check(_found, signal) {
    const uses = await removedApisInUse(to, controlPlanes, cluster, signal);
    if (uses.length === 0) return pass;
    if (reason === undefined) return stop(deprecatedFault(to, uses));
    return { kind: 'pass', overridden: [{ check: 'deprecated-apis', says: uses.join('; '), reason }] };
  },
});
