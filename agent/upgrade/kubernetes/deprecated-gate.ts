import { type DeprecatedApi, findWriters, parseDeprecatedApis } from '../../../cluster/index.ts';
import { defineFault, type Fault } from '../../../core/fault.ts';
import { type Gate, pass, stop } from '../../../core/plan/gate.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { ClusterAccess } from '../../../rack/access/cluster-access.ts';
import { minorNumber } from '../talos/release/talos-age.ts';
import type { KubernetesPolicy } from '../upgrade-policy.ts';
import { askApiServers } from './ask-api-servers.ts';

const stillUsed = defineFault<{ to: string; uses: readonly string[] }>('agent/deprecated-apis', {
  kind: 'operator',
  exitCode: 3,
  title: ({ to, uses }) => `Somebody uses what Kubernetes ${to} does not have any more: ${uses.join('; ')}`,
  state: () => 'No API server was changed: who uses it would fail from then on.',
  remedy: () =>
    'Bring who uses it to a newer version of that API. An API server remembers a use until it starts anew: when nobody uses it any more, run the same command with --deprecated-apis REASON.',
});

/** What of the APIs that were used goes away on the way to a release, in words: what, since when, and who writes through it. */
export async function usesOfRemoved(
  to: string,
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
  signal: AbortSignal,
): Promise<readonly string[]> {
  // Each API server knows only who has asked it, and nothing of before its start: one that is silent would say nothing.
  const metrics = await askApiServers(controlPlanes, cluster, (client) => client.metrics(signal));
  const used = new Map<string, DeprecatedApi>();
  for (const api of [...metrics.values()].flatMap(parseDeprecatedApis))
    if (minorNumber(`v${api.removedIn}.0`) <= minorNumber(to)) used.set(`${api.apiVersion} ${api.resource}`, api);
  return cluster.kube((client) =>
    Promise.all(
      [...used].map(async ([what, api]) => {
        const writers = await findWriters(api, client, signal);
        return `${what}, gone in ${api.removedIn}${writers.length === 0 ? '' : `, written by ${writers.join(', ')}`}`;
      }),
    ),
  );
}

export const deprecatedFault = (to: string, uses: readonly string[]): Fault => stillUsed({ to, uses });

/** Nobody uses what the new API server does not serve. */
export const deprecatedGate = (
  to: string,
  { deprecatedBecause: reason }: Pick<KubernetesPolicy, 'deprecatedBecause'>,
  controlPlanes: readonly MachineSpec[],
  cluster: Pick<ClusterAccess, 'kube' | 'kubeAt'>,
): Gate => ({
  id: 'deprecated-apis',
  title: 'Nobody uses an API that the new release does not have',
  hint: 'Every API server is asked what is in use: rackwright status tells which one is silent.',
  async check(_found, signal) {
    const uses = await usesOfRemoved(to, controlPlanes, cluster, signal);
    if (uses.length === 0) return pass;
    if (reason === undefined) return stop(deprecatedFault(to, uses));
    return { kind: 'pass', overridden: [{ check: 'deprecated-apis', says: uses.join('; '), reason }] };
  },
});
