import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { lastStarted } from '../../rack/memory/last-started.ts';
import { rollbackStepId, settingsStepId, upgradeStepId } from '../../rack/memory/machine-history.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RackJob } from '../../rack/run/run-on-rack.ts';
import { cordonedNodes, cordonStepId, uncordon, upgradeFailureOf } from '../disruption/cordon.ts';
import { drainStepId } from '../disruption/drain/drain-node.ts';

const uncordonTimeout: Millis = seconds(20);

/**
 * Wraps a job so that nodes that were only cordoned or drained, and otherwise unchanged, are uncordoned when it ends.
 */
export const uncordonOnExit = (job: RackJob): RackJob => ({
  ...job,
  work: async (rack) => {
    try {
      return await job.work(rack);
    } finally {
      if (!rack.options.readOnly) await uncordonUntouched(rack);
    }
  },
});

/**
 * Whether a machine was only cordoned or drained. Once it was asked to go down, it is uncordoned only after it has been
 * seen healthy.
 */
function isOnlyDrained({ journal }: Pick<OpenRack, 'journal'>, name: string): boolean {
  const drainSteps = [cordonStepId(name), drainStepId(name)];
  const shutdownSteps = [upgradeStepId(name), settingsStepId(name), rollbackStepId(name)];
  if (shutdownSteps.some((step) => journal.pastOf(step).uncertain)) return false;
  return drainSteps.includes(lastStarted(journal, [...drainSteps, ...shutdownSteps]) ?? '');
}

async function uncordonUntouched(rack: OpenRack): Promise<void> {
  const signal = AbortSignal.timeout(scaleTimeout(uncordonTimeout));
  await rack.cluster
    .kube(async (client) => {
      // Leave the cordons alone while another operation holds the cluster lock.
      if ((await rack.claim.gate.check(undefined, signal)).kind !== 'pass') return;
      for (const node of await cordonedNodes(client, signal)) {
        const { name } = node.metadata;
        if (upgradeFailureOf(node) === undefined && isOnlyDrained(rack, name)) await uncordon(client, name, signal);
      }
    })
    // The next run removes any remaining cordons.
    .catch(() => undefined);
}
