import { findLinstor, readDesiredReplicas, readStorage } from '../../../cluster/index.ts';
import { defineFault } from '../../../core/fault.ts';
import { blocked, done, type Step, todo } from '../../../core/plan/step.ts';
import { minutes } from '../../../core/values/millis.ts';
import type { UseKube } from '../../../rack/access/cluster-access.ts';
import { describeEvacuation, evacuationBlockers } from './replica-blockers.ts';

const replicasLeft = defineFault<{ name: string; reasons: readonly string[] }>('agent/copies-left', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name, reasons }) => `Cannot move all volumes off ${name}: ${reasons.join('; ')}`,
  state: ({ name }) => `${name} is still a cluster member, and no replica was deleted.`,
  remedy: ({ name }) =>
    `Add a storage pool on another machine (rackwright storage apply), or delete unneeded replicas. If rackwright storage status shows ${name} as EVACUATE, run linstor node restore ${name}. Then run the same command again.`,
});

/**
 * Step that moves all LINSTOR resources off a node. The evacuation is requested only once, because each repeat would
 * create more replicas. Fault `agent/copies-left`.
 */
export const evacuateNode = (name: string, kube: UseKube, after: readonly string[]): Step => ({
  id: `evacuate/${name}`,
  title: `Evacuate volume replicas from ${name}`,
  machine: name,
  after,
  timeout: minutes(24 * 60),
  async check(_past, signal) {
    const reading = await kube((client) => readStorage(client, signal));
    if (reading === undefined || reading.nodes.length === 0) return blocked('LINSTOR lists no nodes');
    const left = describeEvacuation(reading, name);
    if (left === undefined) return done;
    if (reading.nodes.some((node) => node.name === name && node.flags.includes('EVACUATE'))) return blocked(left);
    const reasons = evacuationBlockers(reading, name, await kube((client) => readDesiredReplicas(client, signal)));
    if (reasons.length > 0) throw replicasLeft({ name, reasons });
    return todo(left);
  },
  async apply(_found, signal) {
    const warnings = await kube(async (client) => (await findLinstor(client, signal))?.evacuate(name));
    const reasons = (warnings ?? []).filter((warning) => warning.includes('cannot be evacuated'));
    if (reasons.length > 0) throw replicasLeft({ name, reasons });
  },
});
