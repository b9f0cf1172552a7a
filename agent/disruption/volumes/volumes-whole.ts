import { readStorage, type StorageReading } from '../../../cluster/index.ts';
import { type Gate, pass, wait } from '../../../core/plan/gate.ts';
import { done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { resourceFindings } from './resource-troubles.ts';

function reasonNotWhole({ nodes, replicas }: StorageReading, back: string | undefined): string | undefined {
  if (nodes.length === 0) return 'LINSTOR tells of no node';
  const away = nodes.find(({ name, connection }) => name === back && connection !== 'ONLINE');
  if (away !== undefined) return `LINSTOR calls ${away.name} ${away.connection}`;
  const findings = [...Map.groupBy(replicas, (one) => one.resource)].flatMap(([resource, all]) =>
    resourceFindings(all, nodes).map((finding) => ({ ...finding, message: `${resource}: ${finding.message}` })),
  );
  // No waiting ends it, so it does not hide behind a copy that is being filled.
  const standAlone = findings.find(({ isStandAlone }) => isStandAlone);
  return standAlone === undefined
    ? findings[0]?.message
    : `${standAlone.message}; if it stays so, end this and run rackwright storage repair`;
}

const wholeGate = (kube: UseKube, back: string | undefined): Gate => ({
  id: 'volumes-whole',
  title: 'All copies of all volumes are current',
  async check(_found, signal) {
    const reading = await kube((client) => readStorage(client, signal));
    const reason = reading && reasonNotWhole(reading, back);
    return reason === undefined ? pass : wait(reason);
  },
});

/**
 * All copies of all volumes were current once: one that still follows when its machine goes off is worth nothing if the other does not come
 * back. As a gate of a step, so that an operator can go on against it. `back`: a machine that LINSTOR has to see again first.
 */
export function volumesWhole(
  id: string,
  { kube, after, back }: { readonly kube: UseKube; readonly back?: string; readonly after: readonly string[] },
): Step {
  let wasWhole = false;
  return {
    ...{ id, after, title: 'All copies of all volumes are current' },
    timeout: minutes(30),
    gates: [wholeGate(kube, back)],
    check: async () => (wasWhole ? done : todo('is asked')),
    async apply() {
      wasWhole = true;
    },
  };
}
