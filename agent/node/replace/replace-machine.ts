import { defineFault } from '../../../core/fault.ts';
import { checkPlan } from '../../../core/plan/check-plan.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { isKubernetesReachable } from '../../disruption/without-kubernetes.ts';
import { type AddPolicy, proposeNodeAdd } from '../add/run-node-add.ts';
import { removeFromLinstor } from '../remove/remove-from-linstor.ts';
import { removeDeadDeps } from '../remove-dead/remove-dead-deps.ts';
import { removeDeadPlan } from '../remove-dead/remove-dead-plan.ts';
import { proposeRemoveDead } from '../remove-dead/run-remove-dead.ts';
import { isOtherMachine, needsRemoval } from './needs-removal.ts';
import { isRemoved, slotOf } from './slot-of.ts';

export interface ReplacePolicy extends AddPolicy {
  /** The data disks move to the replacement, so the LINSTOR node is kept. */
  readonly keepsStorage?: boolean | undefined;
}

const noReplacement = defineFault<{ name: string }>('agent/no-successor', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `The rack file entry ${name} still identifies the dead machine`,
  state: ({ name }) => `${name} was removed from the cluster, and no replacement was installed.`,
  remedy: ({ name }) =>
    `Set mac or uuid, and disk, of the entry ${name} to those of the replacement, then run rackwright node replace ${name}. To reuse the repaired machine, first wipe its disk and release it (rackwright node release).`,
});

/**
 * Removes a dead machine, then installs the one that the rack file now identifies by its name. Each phase is shown and
 * approved separately, and work done by an earlier run is not repeated. Fault `agent/no-successor`.
 */
export async function replaceMachine(rack: OpenRack, entry: MachineSpec, policy: ReplacePolicy): Promise<RunOutcome> {
  const early = await vacateSlot(rack, entry, policy);
  if (early !== undefined) return early;
  const addition = await proposeNodeAdd(rack, policy, entry.name);
  if ('early' in addition) return addition.early;
  const outcome = await runProposal(rack, addition);
  const isMember = outcome.kind === 'shown' && !rack.options.readOnly;
  return isMember ? { kind: 'done', what: `${entry.name} is a member of the cluster` } : outcome;
}

/**
 * Removes the old machine from etcd, Kubernetes and LINSTOR. Returns the run's outcome, or `undefined` if the
 * replacement can be installed now.
 */
export async function vacateSlot(
  rack: OpenRack,
  entry: MachineSpec,
  policy: Pick<ReplacePolicy, 'approval' | 'keepsStorage'>,
): Promise<RunOutcome | undefined> {
  const { name } = entry;
  const { resumeCommand } = rack.options;
  const isOther = () => isOtherMachine(slotOf(rack, entry));
  const wasOldPresent = await isOldMachinePresent(rack, entry);
  if (wasOldPresent) {
    const removal = await proposeRemoveDead(rack, entry, { approval: policy.approval });
    const outcome = await runProposal(rack, removal);
    if (outcome.kind !== 'done') return outcome;
  }
  if (!isOther() && isRemoved(rack, name)) {
    if (!wasOldPresent) throw noReplacement({ name });
    const what = `${name} was removed from the cluster; update its rack file entry to describe the replacement`;
    return { kind: 'done', what, next: resumeCommand };
  }
  // Once the replacement's install has started, the LINSTOR node with this name belongs to it.
  if (policy.keepsStorage === true || !isRemoved(rack, name)) return undefined;
  const forgotten = await removeFromLinstor(rack, entry, policy.approval);
  return forgotten?.kind === 'done' ? undefined : forgotten;
}

async function isOldMachinePresent(rack: OpenRack, entry: MachineSpec): Promise<boolean> {
  const { watch, options, journal } = rack;
  const find = machineFinder({ ...options.rackFile, ...watch });
  const isAlive = await find(entry, options.stop).then(
    ({ mode }) => mode === 'configured',
    () => false,
  );
  const slot = slotOf(rack, entry);
  if (!needsRemoval({ ...slot, isAlive, isRemoved: isRemoved(rack, entry.name) })) return false;
  if (slot.past.isConfirmed) return true;
  // It is recorded as removed. Check whether the removal finished, skipping the one-minute unreachability check.
  const deps = removeDeadDeps(rack, entry, { isKubeReachable: await isKubernetesReachable(rack) });
  const rest = removeDeadPlan(deps).filter(({ id }) => !/^(silent|backup|claim)/.test(id));
  return (await checkPlan(rest, journal, options.stop)).open.length > 0;
}
