import { defineFault } from '../../../core/fault.ts';
import { checkPlan } from '../../../core/plan/check-plan.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { machineFinder } from '../../../rack/machines/choosing/find-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { isKubernetesThere } from '../../disruption/without-kubernetes.ts';
import { type AddWish, proposeNodeAdd } from '../add/run-node-add.ts';
import { forgetStorage } from '../remove/forget-storage.ts';
import { removeDeadPlan } from '../remove-dead/remove-dead-plan.ts';
import { removeDeadSite } from '../remove-dead/remove-dead-site.ts';
import { proposeRemoveDead } from '../remove-dead/run-remove-dead.ts';
import { isOtherMachine, isToBeRemoved } from './judge-slot.ts';
import { isRemoved, slotOf } from './slot-of.ts';

export interface ReplaceWish extends AddWish {
  /** The disks for data move into the successor: LINSTOR goes on counting on them. */
  readonly keepsStorage?: boolean | undefined;
}

const noSuccessor = defineFault<{ name: string }>('agent/no-successor', {
  kind: 'operator',
  exitCode: 3,
  title: ({ name }) => `The rack file still means the dead machine by ${name}`,
  state: ({ name }) => `${name} is out of the cluster, and nothing was installed in its place.`,
  remedy: ({ name }) =>
    `Put mac or uuid, and disk, of another machine into the entry ${name}, then run rackwright node replace ${name}. If the old one was mended: wipe its disk and release it first (rackwright node release).`,
});

/**
 * Takes a dead machine out, then installs the one that the rack file means by its name now. Each is shown and asked for by itself, and
 * whatever an earlier run has done is not done again. Fault `agent/no-successor`.
 */
export async function replaceMachine(rack: OpenRack, entry: MachineSpec, wish: ReplaceWish): Promise<RunOutcome> {
  const early = await vacateSlot(rack, entry, wish);
  if (early !== undefined) return early;
  const addition = await proposeNodeAdd(rack, wish, entry.name);
  if ('early' in addition) return addition.early;
  const outcome = await runProposal(rack, addition);
  const isMember = outcome.kind === 'shown' && !rack.options.readOnly;
  return isMember ? { kind: 'done', what: `${entry.name} is a member of the cluster` } : outcome;
}

/** Takes the old machine out of etcd, Kubernetes and LINSTOR. Gives how the run ends, unless its successor may be installed now. */
export async function vacateSlot(
  rack: OpenRack,
  entry: MachineSpec,
  wish: Pick<ReplaceWish, 'approval' | 'keepsStorage'>,
): Promise<RunOutcome | undefined> {
  const { name } = entry;
  const { resumeCommand } = rack.options;
  const isOther = () => isOtherMachine(slotOf(rack, entry));
  const isDeadIn = await isOldThere(rack, entry);
  if (isDeadIn) {
    const removal = await proposeRemoveDead(rack, entry, { approval: wish.approval });
    const outcome = await runProposal(rack, removal);
    if (outcome.kind !== 'done') return outcome;
  }
  if (!isOther() && isRemoved(rack, name)) {
    if (!isDeadIn) throw noSuccessor({ name });
    const what = `${name} is out of the cluster; put another machine into its entry of the rack file`;
    return { kind: 'done', what, next: resumeCommand };
  }
  // Once the successor is being installed, the node of this name in LINSTOR is its own.
  if (wish.keepsStorage === true || !isRemoved(rack, name)) return undefined;
  const forgotten = await forgetStorage(rack, entry, wish.approval);
  return forgotten?.kind === 'done' ? undefined : forgotten;
}

async function isOldThere(rack: OpenRack, entry: MachineSpec): Promise<boolean> {
  const { watch, options, journal } = rack;
  const find = machineFinder({ ...options.rackFile, ...watch });
  const isAlive = await find(entry, options.stop).then(
    ({ mode }) => mode === 'configured',
    () => false,
  );
  const slot = slotOf(rack, entry);
  if (!isToBeRemoved({ ...slot, isAlive, isRemoved: isRemoved(rack, entry.name) })) return false;
  if (slot.past.isConfirmed) return true;
  // It is remembered as removed: whether that has come to its end shows without listening to it for a minute.
  const deps = removeDeadSite(rack, entry, { isKubeThere: await isKubernetesThere(rack) });
  const rest = removeDeadPlan(deps).filter(({ id }) => !/^(silent|backup|claim)/.test(id));
  return (await checkPlan(rest, journal, options.stop)).open.length > 0;
}
