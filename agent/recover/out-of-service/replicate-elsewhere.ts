import { readDesiredReplicas } from '../../../cluster/index.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { addReplicaStep } from '../../storage/repair/propose-repairs.ts';
import { repairDeps } from '../../storage/repair/repair-deps.ts';
import { storageNotRepaired } from '../../storage/repair/repair-faults.ts';
import { waitForHealthyVolume } from '../../storage/repair/wait-for-volume.ts';
import { findReplicaShortages, type ReplicaShortage, withoutNode } from './replica-shortages.ts';

/** Reads which volumes lack replicas without this machine. Fault `agent/no-linstor`. */
export async function readShortages(rack: OpenRack, name: string): Promise<readonly ReplicaShortage[]> {
  const { stop } = rack.options;
  const desired = await rack.cluster.kube((client) => readDesiredReplicas(client, stop));
  return findReplicaShortages(await repairDeps(rack).read(stop), desired, name);
}

/**
 * Restores the replica count of volumes on other machines. The replicas on this machine are kept. Fault
 * `agent/storage-not-mended`.
 */
export async function replicateElsewhere(
  rack: OpenRack,
  entry: MachineSpec,
  { approval }: { readonly approval: Approval },
): Promise<RunOutcome> {
  const { name } = entry;
  const deps = repairDeps(rack);
  const others = { ...deps, read: async (signal: AbortSignal) => withoutNode(await deps.read(signal), name) };
  const shortages = await readShortages(rack, name);
  const plan = shortages
    .filter(({ orders, reasons }) => orders.length > 0 || reasons.length === 0)
    .flatMap(({ resource, orders }) =>
      inSequence([...orders.map((order) => addReplicaStep(order, deps)), waitForHealthyVolume(resource, others, [])]),
    );
  const problems = shortages.flatMap(({ reasons }) => reasons);
  for (const problem of problems)
    rack.options.emit({ type: 'plan.doubted', reason: `Not repaired by this plan: ${problem}.` });
  const done = `all volumes are fully replicated without ${name}`;
  const outcome = await runProposal(rack, await proposeSteps(rack, plan, { machines: [entry], approval, done }));
  if (problems.length > 0 && (outcome.kind === 'done' || plan.length === 0))
    throw storageNotRepaired({ troubles: problems });
  return outcome;
}
