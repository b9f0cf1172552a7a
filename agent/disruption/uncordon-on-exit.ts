import { isCordoned, type KubeClient, type KubeObject, nodeReadiness } from '../../cluster/index.ts';
import { faultFrom } from '../../core/fault.ts';
import type { Journal } from '../../core/journal/journal.ts';
import { type Millis, seconds } from '../../core/values/millis.ts';
import { scaleTimeout } from '../../core/values/timeout-scale.ts';
import { lastStarted } from '../../rack/memory/last-started.ts';
import type { OpenRack } from '../../rack/run/open-rack.ts';
import type { RackJob } from '../../rack/run/run-on-rack.ts';
import type { RunOutcome } from '../../rack/run/run-outcome.ts';
import { cordonedNodes, cordonStepId, uncordon, upgradeFailureOf } from './cordon.ts';
import { drainStepId } from './drain/drain-node.ts';

const uncordonTimeout: Millis = seconds(20);

/** The kinds of step that change a machine after its drain. */
const disruptiveSteps = ['upgrade', 'settings', 'rollback', 'reboot', 'leave-etcd', 'evacuate', 'reset'];
/** The kinds of step that end a cordon. */
const releasingSteps = ['uncordon', 'rebooted', 'delete-node'];

type Rack = Pick<OpenRack, 'cluster' | 'claim' | 'journal' | 'options'>;

/** Wraps a job in `withUncordon`. */
export const uncordonOnExit = (job: RackJob): RackJob => ({
  ...job,
  work: (rack) => withUncordon(rack, () => job.work(rack)),
});

/**
 * Runs `work`, then uncordons the nodes that were cordoned or drained and otherwise not changed. If the work did not
 * finish, it warns about each node that stays cordoned.
 */
export async function withUncordon(rack: Rack, work: () => Promise<RunOutcome>): Promise<RunOutcome> {
  if (rack.options.readOnly) return work();
  const recordsBefore = rack.journal.entries.length;
  let isFinished = false;
  try {
    const outcome = await work();
    isFinished = outcome.kind === 'done' || outcome.kind === 'shown';
    return outcome;
  } finally {
    const signal = AbortSignal.timeout(scaleTimeout(uncordonTimeout));
    const warnings = await rack.cluster
      .kube((client) => uncordonUnchanged(rack, client, signal))
      .catch((thrown: unknown) =>
        cordonedSince(rack.journal, recordsBefore).map(
          (name) => `${name} may still be cordoned: ${faultFrom(thrown).message}. ${resumeAdvice}`,
        ),
      );
    if (!isFinished) for (const reason of warnings) rack.options.emit({ type: 'plan.doubted', reason });
  }
}

const resumeAdvice = 'Run the same command again to finish the operation.';

/** Returns a warning for each node that stays cordoned. */
async function uncordonUnchanged(rack: Rack, client: KubeClient, signal: AbortSignal): Promise<readonly string[]> {
  const nodes = await cordonedNodes(client, signal);
  if (nodes.length === 0) return [];
  const isLocked = (await rack.claim.gate.check(undefined, signal)).kind !== 'pass';
  const warnings: string[] = [];
  for (const node of nodes) {
    const { name } = node.metadata;
    const why = isLocked ? 'another run holds the cluster lock.' : reasonToStayCordoned(rack.journal, node);
    if (why === undefined) await uncordon(client, name, signal);
    else if (isCordoned(node)) warnings.push(`${name} is still cordoned: ${why}`);
  }
  return warnings;
}

/** Once a machine was asked to go down, only the steps that see it healthy again may uncordon it. */
function reasonToStayCordoned(journal: Pick<Journal, 'entries' | 'pastOf'>, node: KubeObject): string | undefined {
  const { name } = node.metadata;
  if (upgradeFailureOf(node) !== undefined) return 'its upgrade failed.';
  const drainSteps = [cordonStepId(name), drainStepId(name)];
  const changes = disruptiveSteps.map((kind) => `${kind}/${name}`);
  const last = lastStarted(journal, [...drainSteps, ...changes]);
  if (last === undefined) return 'an operation on another computer did not finish.';
  const unverified = `it has not been seen healthy since it was changed. ${resumeAdvice}`;
  if (changes.some((step) => journal.pastOf(step).uncertain)) return unverified;
  if (drainSteps.includes(last)) return undefined;
  // A step that was started, and is neither uncertain nor confirmed, was withdrawn because the machine refused it.
  return !journal.pastOf(last).confirmed && nodeReadiness(node).kind === 'ready' ? undefined : unverified;
}

/** The nodes that the journal shows as cordoned and not uncordoned after its first `count` records. */
function cordonedSince({ entries }: Pick<Journal, 'entries'>, count: number): readonly string[] {
  const names = new Set<string>();
  for (const { record } of entries.slice(count)) {
    if (record.type !== 'step.started') continue;
    const [kind = '', name = ''] = record.step.split('/');
    if (releasingSteps.includes(kind)) names.delete(name);
    else if (record.step === cordonStepId(name)) names.add(name);
  }
  return [...names];
}
