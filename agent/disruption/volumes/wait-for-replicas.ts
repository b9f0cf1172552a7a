import { readStorage, type StorageReading } from '../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { resourceFindings } from './resource-problems.ts';

function replicaBlocker({ nodes, replicas }: StorageReading, back: string | undefined): string | undefined {
  if (nodes.length === 0) return 'LINSTOR reports no nodes';
  const offline = nodes.find(({ name, connection }) => name === back && connection !== 'ONLINE');
  if (offline !== undefined) return `LINSTOR reports node ${offline.name} as ${offline.connection}`;
  const findings = [...Map.groupBy(replicas, (one) => one.resource)].flatMap(([resource, all]) =>
    resourceFindings(all, nodes).map((finding) => ({ ...finding, message: `${resource}: ${finding.message}` })),
  );
  // StandAlone does not resolve by waiting, so it is reported ahead of a replica that is only syncing.
  const standAlone = findings.find(({ isStandAlone }) => isStandAlone);
  return standAlone === undefined
    ? findings[0]?.message
    : `${standAlone.message}; if this persists, stop this command and run rackwright storage repair`;
}

const replicasUpToDateGate = (kube: UseKube, back: string | undefined): Gate => ({
  id: 'volumes-whole',
  title: 'Wait until all DRBD replicas are UpToDate',
  async check(_found, signal) {
    const reading = await kube((client) => readStorage(client, signal));
    const reason = reading && replicaBlocker(reading, back);
    return reason === undefined ? pass : wait(reason);
  },
});

/**
 * Waits until all replicas of all volumes are UpToDate. A replica that is still syncing when its machine powers off is
 * useless if its source does not come back. The wait is a gate so that an operator can override it. `back` names a
 * machine that must be ONLINE in LINSTOR first.
 */
export function waitForReplicas(
  id: string,
  { kube, after, back }: { readonly kube: UseKube; readonly back?: string; readonly after: readonly string[] },
): Step {
  let hasPassed = false;
  return {
    ...{ id, after, title: 'Wait until all DRBD replicas are UpToDate' },
    timeout: minutes(30),
    gates: [replicasUpToDateGate(kube, back)],
    check: async () => (hasPassed ? done : todo('not checked yet')),
    async apply() {
      hasPassed = true;
    },
  };
}
