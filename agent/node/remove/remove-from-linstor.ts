import { findLinstor, readStorage } from '../../../cluster/index.ts';
import { inSequence } from '../../../core/plan/in-sequence.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { isKubernetesReachable } from '../../disruption/without-kubernetes.ts';
import { backupDeps } from '../../etcd/backup/backup-deps.ts';
import { backupStep } from '../../etcd/backup/backup-step.ts';
import { declareNodeLost } from './declare-node-lost.ts';

/**
 * Removes a machine that has left the cluster from LINSTOR. Returns `undefined` if there is nothing to do or Kubernetes
 * is unreachable. Fault `agent/copies-needed`.
 */
export async function removeFromLinstor(
  rack: OpenRack,
  entry: MachineSpec,
  approval: Approval,
): Promise<RunOutcome | undefined> {
  const { name } = entry;
  if (!(await isKubernetesReachable(rack))) {
    const reason = `Kubernetes is unreachable, so the old ${name} and its disks stay registered in LINSTOR, if that is installed.`;
    rack.options.emit({ type: 'plan.doubted', reason });
    return undefined;
  }
  if (!(await mayBeRegistered(rack, name))) return undefined;
  const plan = inSequence([
    backupStep({ ...backupDeps(rack, [name]), after: [] }),
    declareNodeLost(name, rack.cluster.kube, rack.ports.clock),
  ]);
  return runProposal(
    rack,
    await proposeSteps(rack, plan, { machines: [entry], approval, done: `${name} was removed from LINSTOR` }),
  );
}

/**
 * Whether LINSTOR may still list the node. True if the controller is unreachable: it may have run on this machine, and
 * the step waits for it.
 */
const mayBeRegistered = ({ cluster, options: { stop } }: OpenRack, name: string) =>
  cluster.kube(async (client) => {
    if ((await findLinstor(client, stop)) === undefined) return false;
    const nodes = (await readStorage(client, stop).catch(() => undefined))?.nodes ?? [];
    return nodes.length === 0 || nodes.some((node) => node.name === name);
  });
