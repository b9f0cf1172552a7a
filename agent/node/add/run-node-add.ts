import type { ExitCode } from '../../../core/fault.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { parseOverrides } from '../../../installer/checks/override.ts';
import type { InstallSite } from '../../../installer/plan/install-plan.ts';
import { openSite } from '../../../installer/plan/install-site.ts';
import { type InstallProposal, proposeInstall } from '../../../installer/plan/propose-install.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { isForLife } from '../../../rack/memory/check-settings.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { withPredecessorGates } from '../returned/predecessor-gate.ts';
import { joiningRack } from './joining-rack.ts';
import { etcdReadyPlan, nodeAddPlan } from './node-add-plan.ts';

/** How machines are added. */
export interface AddWish {
  readonly approval: Approval;
  /** `--override`, as typed. */
  readonly overrides: readonly string[];
  readonly discoveryTimeout: Millis;
}

export interface NodeAddOptions extends RackOptions, AddWish {}

/** Machines of the rack file that are not installed yet, into the cluster that runs. Never throws. */
export const runNodeAdd = (options: NodeAddOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, nodeAdd, options.discoveryTimeout);

const nodeAdd = (options: NodeAddOptions): RackJob =>
  operate({
    isFixed: isForLife,
    steps: async (rack) => nodeAddSteps(rack),
    propose: (rack) => proposeNodeAdd(rack, options),
  });

/** The steps that it may come to, as far as that is known before anybody has looked. Fault `installer/no-cluster`. */
export function nodeAddSteps(rack: OpenRack): Plan {
  if (!rack.memory.hasCluster()) throw noCluster({ rack: rack.options.rackFile.spec.name });
  return nodeAddPlan(openSite(joiningRack(rack)), notInstalled(rack));
}

/** The machines of the rack file that are not installed yet, into the cluster; with `only`, no other than that one. */
export async function proposeNodeAdd(
  open: OpenRack,
  wish: AddWish,
  only?: string,
): Promise<InstallProposal | { readonly early: RunOutcome }> {
  const rack = joiningRack(open);
  const added = notInstalled(rack).filter(({ name }) => name === (only ?? name));
  // A control plane that stays out is no member to wait for.
  const staysOut = new Set(
    notInstalled(rack)
      .filter((one) => !added.includes(one))
      .map(({ name }) => name),
  );
  const narrow = (deps: InstallSite): InstallSite => ({
    ...deps,
    spec: { ...deps.spec, machines: deps.spec.machines.filter(({ name }) => !staysOut.has(name)) },
  });
  const names = added.map(({ name }) => name);
  const proposal = await proposeInstall(rack, {
    ...wish,
    overrides: parseOverrides({ overrides: wish.overrides, rackFile: rack.options.rackFile }),
    planOf: (deps) => withPredecessorGates(rack, nodeAddPlan(narrow(deps), added)),
    // One that runs already may be away; whether etcd can do without it is asked below.
    concerns: (machine) => names.includes(machine),
    done: added.length === 0 ? 'nothing to add' : `${names.join(', ')} joined the cluster`,
  });
  if ('early' in proposal) return proposal;
  return {
    ...proposal,
    // A cluster that cannot take them refuses before anybody is asked.
    ensureReady: async () =>
      (await proposal.ensureReady?.()) ?? outcomeOf(await rack.execute(etcdReadyPlan(narrow(openSite(rack)), added))),
  };
}

/** The machines whose install was not seen to be done. */
const notInstalled = ({ memory, options }: OpenRack): readonly MachineSpec[] =>
  options.rackFile.spec.machines.filter(({ name }) => !memory.installOf(name).isConfirmed);
