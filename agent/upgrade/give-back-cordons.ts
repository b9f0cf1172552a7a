import { type Millis, seconds } from '../../core/values/millis.ts';
import { lastStarted } from '../../rack/memory/last-started.ts';
import { rollbackStepId, settingsStepId, upgradeStepId } from '../../rack/memory/machine-past.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RackJob } from '../../rack/run/run-on-rack.ts';
import { cordonedNodes, cordonStepId, failureOf, uncordon } from '../disruption/cordon.ts';
import { drainStepId } from '../disruption/drain/drain-node.ts';

const patience: Millis = seconds(20);

/** A drain that did not get to its end leaves its machine as it was: nothing was changed, and pods may come back. */
export const giveBackCordons = (job: RackJob): RackJob => ({
  ...job,
  work: async (rack) => {
    try {
      return await job.work(rack);
    } finally {
      if (!rack.options.readOnly) await uncordonUntouched(rack);
    }
  },
});

/** Whether a machine was only emptied. One that was told to go down gets pods again when it was seen healthy, and by nothing else. */
function isOnlyEmptied({ journal }: Pick<OpenRack, 'journal'>, name: string): boolean {
  const emptying = [cordonStepId(name), drainStepId(name)];
  const goingDown = [upgradeStepId(name), settingsStepId(name), rollbackStepId(name)];
  if (goingDown.some((step) => journal.pastOf(step).uncertain)) return false;
  return emptying.includes(lastStarted(journal, [...emptying, ...goingDown]) ?? '');
}

async function uncordonUntouched(rack: OpenRack): Promise<void> {
  const signal = AbortSignal.timeout(patience);
  await rack.cluster
    .kube(async (client) => {
      // The upgrade of somebody else needs its own.
      if ((await rack.claim.gate.check(undefined, signal)).kind !== 'pass') return;
      for (const node of await cordonedNodes(client, signal)) {
        const { name } = node.metadata;
        if (failureOf(node) === undefined && isOnlyEmptied(rack, name)) await uncordon(client, name, signal);
      }
    })
    // What is left over is taken back by the next run.
    .catch(() => undefined);
}
