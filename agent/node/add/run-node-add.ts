import type { ExitCode } from '../../../core/fault.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import type { Millis } from '../../../core/values/millis.ts';
import { installDeps } from '../../../installer/plan/install-deps.ts';
import type { InstallDeps } from '../../../installer/plan/install-plan.ts';
import { type InstallProposal, proposeInstall } from '../../../installer/plan/propose-install.ts';
import { parseOverrides } from '../../../installer/preflight/override.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { isImmutableSetting } from '../../../rack/memory/check-settings.ts';
import { wasClusterFound } from '../../../rack/memory/found-cluster.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { outcomeOf, type RunOutcome } from '../../../rack/run/run-outcome.ts';
import { withPredecessorGates } from '../returned/predecessor-gate.ts';
import { joiningRack, readApiVersion } from './joining-rack.ts';
import { etcdReadyPlan, nodeAddPlan } from './node-add-plan.ts';

/** The operator's flags for adding machines. */
export interface AddPolicy {
  readonly approval: Approval;
  /** `--override`, as typed. */
  readonly overrides: readonly string[];
  readonly discoveryTimeout: Millis;
}

export interface NodeAddOptions extends RackOptions, AddPolicy {}

/**
 * Installs the rack file's machines that are not installed yet, and joins them to the running cluster. Never throws.
 */
export const runNodeAdd = (options: NodeAddOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, nodeAdd, options.discoveryTimeout);

const nodeAdd = (options: NodeAddOptions): RackJob =>
  operate({
    isFixed: isImmutableSetting,
    steps: async (rack) => nodeAddSteps(rack),
    propose: (rack) => proposeNodeAdd(rack, options),
  });

/**
 * Returns the steps that may run, as far as they are known before inspecting the machines. Fault
 * `installer/no-cluster`.
 */
export function nodeAddSteps(rack: OpenRack): Plan {
  if (!rack.memory.hasCluster()) throw noCluster({ rack: rack.options.rackFile.spec.name });
  return nodeAddPlan(installDeps(joiningRack(rack)), notInstalled(rack));
}

/** Proposes adding the machines that are not installed yet, or just the one named by `only`. */
export async function proposeNodeAdd(
  open: OpenRack,
  policy: AddPolicy,
  only?: string,
): Promise<InstallProposal | { readonly early: RunOutcome }> {
  const rack = joiningRack(open, wasClusterFound(open.journal) ? await readApiVersion(open) : undefined);
  const added = notInstalled(rack).filter(({ name }) => name === (only ?? name));
  // Do not wait for a control plane that is not being added to become a member.
  const excluded = new Set(
    notInstalled(rack)
      .filter((one) => !added.includes(one))
      .map(({ name }) => name),
  );
  const withoutExcluded = (deps: InstallDeps): InstallDeps => ({
    ...deps,
    spec: { ...deps.spec, machines: deps.spec.machines.filter(({ name }) => !excluded.has(name)) },
  });
  const names = added.map(({ name }) => name);
  const proposal = await proposeInstall(rack, {
    ...policy,
    overrides: parseOverrides({ overrides: policy.overrides, rackFile: rack.options.rackFile }),
    planOf: (deps) => withPredecessorGates(rack, nodeAddPlan(withoutExcluded(deps), added)),
    // An existing machine may be down. `ensureReady` below checks whether etcd can tolerate that.
    concerns: (machine) => names.includes(machine),
    done: added.length === 0 ? 'nothing to add' : `${names.join(', ')} joined the cluster`,
  });
  if ('early' in proposal) return proposal;
  return {
    ...proposal,
    // If the cluster cannot take the machines, fail before prompting the operator.
    ensureReady: async () =>
      (await proposal.ensureReady?.()) ??
      outcomeOf(await rack.execute(etcdReadyPlan(withoutExcluded(installDeps(rack)), added))),
  };
}

/** Returns the machines whose install is not confirmed. */
const notInstalled = ({ memory, options }: OpenRack): readonly MachineSpec[] =>
  options.rackFile.spec.machines.filter(({ name }) => !memory.installOf(name).isConfirmed);
