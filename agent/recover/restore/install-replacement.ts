import { defineFault } from '../../../core/fault.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { proposeInstall } from '../../../installer/plan/propose-install.ts';
import { parseOverrides } from '../../../installer/preflight/override.ts';
import { installMachine } from '../../../installer/steps/install-machine.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { runProposal } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import type { RunOutcome } from '../../../rack/run/run-outcome.ts';
import { forgetInstall } from '../../node/add/clear-install-record.ts';
import { joiningRack } from '../../node/add/joining-rack.ts';
import type { AddPolicy } from '../../node/add/run-node-add.ts';
import { withoutClusterConfirmation } from '../../node/add/without-cluster-confirmation.ts';
import { confirmUnreachable } from '../../node/remove-dead/confirm-unreachable.ts';
import { quarantineMachine } from '../../node/remove-dead/quarantine-machine.ts';
import { removeDeadDeps } from '../../node/remove-dead/remove-dead-deps.ts';
import { isOtherMachine } from '../../node/replace/needs-removal.ts';
import { isRemoved, slotOf } from '../../node/replace/slot-of.ts';
import { withPredecessorGates } from '../../node/returned/predecessor-gate.ts';
import type { ControlPlaneStates } from './classify-control-planes.ts';
import { findRestoreSource } from './source/find-restore-source.ts';

export const noControlPlaneReachable = defineFault<undefined>('agent/no-control-plane-lives', {
  kind: 'operator',
  exitCode: 3,
  title: () => 'No control plane is reachable to restore etcd on',
  state: () => 'Nothing was changed.',
  remedy: () =>
    'Bring one back. If all are permanently lost, set mac or uuid, and disk, of one entry to those of a replacement machine. Then run the same command again.',
});

/**
 * Installs a control plane when none is left: a replacement named in the rack file, or a machine that lost its config.
 * Its etcd then waits for bootstrap. Nothing is discarded unless a verified backup exists. Faults:
 * `agent/no-control-plane-lives`, `agent/no-whole-backup`.
 */
export async function installReplacement(
  rack: OpenRack,
  { living, blank, dead }: ControlPlaneStates,
  policy: AddPolicy,
): Promise<RunOutcome> {
  const { memory, options } = rack;
  const isOther = (one: MachineSpec) => isOtherMachine(slotOf(rack, one));
  const isDue = ({ name }: MachineSpec) => !memory.installOf(name).isConfirmed && !isRemoved(rack, name);
  const [entry] = [...living, ...blank, ...dead.filter(isDue), ...dead.filter(isOther)];
  if (entry === undefined) throw noControlPlaneReachable(undefined);
  const { name } = entry;
  await findRestoreSource(rack, []);
  if (memory.installOf(name).isConfirmed) {
    const { silence, removed } = removeDeadDeps(rack, entry, { isKubeReachable: false });
    const confirmUnreachableStep = confirmUnreachable({ ...silence, name });
    const plan = isOther(entry)
      ? [confirmUnreachableStep, quarantineMachine(name, { ...removed, after: [confirmUnreachableStep.id] })]
      : [forgetInstall(name, memory, [])];
    if (isOther(entry))
      options.emit({ type: 'plan.doubted', reason: `Continue only if the old ${name} is permanently powered off.` });
    const losing = { names: [name], does: 'permanently removes' };
    const outcome = await runProposal(
      rack,
      await proposeSteps(rack, plan, {
        ...policy,
        machines: [entry],
        losing,
        done: `${name} is ready to be reinstalled`,
      }),
    );
    if (outcome.kind !== 'done') return outcome;
  }
  const proposal = await proposeInstall(joiningRack(rack), {
    ...withoutClusterConfirmation(policy, options.rackFile.spec.name),
    overrides: parseOverrides({ overrides: policy.overrides, rackFile: options.rackFile }),
    planOf: ({ machine }) => withPredecessorGates(rack, [{ ...installMachine(machine(name)), after: [] }]),
    concerns: (machine) => machine === name,
    done: `${name} is installed`,
  });
  return 'early' in proposal ? proposal.early : runProposal(rack, proposal);
}
