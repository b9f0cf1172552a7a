import type { ExitCode } from '../../../core/fault.ts';
import type { Plan } from '../../../core/plan/step.ts';
import { noCluster } from '../../../rack/access/cluster-access.ts';
import { ensureMachine } from '../../../rack/machines/matching/ensure-machine.ts';
import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { forgetSteps } from '../../../rack/memory/forget-steps.ts';
import type { Approval } from '../../../rack/run/approve-plan.ts';
import { machinesToChange } from '../../../rack/run/machines-to-change.ts';
import type { OpenRack, RackOptions, RackPorts } from '../../../rack/run/open-rack.ts';
import { operate } from '../../../rack/run/operate.ts';
import { proposeSteps } from '../../../rack/run/propose-steps.ts';
import { type RackJob, runOnRack } from '../../../rack/run/run-on-rack.ts';
import { viewGates } from '../../../rack/run/view-gates.ts';
import { warnOfEvictions } from '../../disruption/drain/warn-of-evictions.ts';
import { apiAvailabilityGates } from '../../disruption/gates/api-availability-gate.ts';
import type { DisruptionPolicy } from '../../disruption/gates/disruption-policy.ts';
import { uncordonOnExit } from '../../disruption/uncordon-on-exit.ts';
import { rebootStepId } from './reboot-machine.ts';
import { isRebooting, rebootedStepId, rebootPlan } from './run-reboot.ts';

export interface RebootOptions extends RackOptions, DisruptionPolicy {
  /** The machine's name in the rack file. */
  readonly machine: string;
  readonly approval: Approval;
}

/** Drains and reboots one node, or resumes its unfinished reboot. Never throws. */
export const runRebootNode = (options: RebootOptions, ports: RackPorts): Promise<ExitCode> =>
  runOnRack(options, ports, (complete) => uncordonOnExit(rebootNode(complete)));

function rebootNode(options: RebootOptions): RackJob {
  const { spec } = options.rackFile;
  const entry = ensureMachine(spec, options.machine);
  const { name } = entry;
  const planOf = (rack: OpenRack): Plan =>
    rebootPlan(rack, entry, { moreGates: apiAvailabilityGates(entry, { spec, cluster: rack.cluster }) }, options);
  return operate({
    acceptsTalosconfig: true,
    async steps(rack) {
      if (!rack.memory.hasCluster()) throw noCluster({ rack: spec.name });
      return planOf(rack);
    },
    async propose(rack) {
      // Refuse a locked or unreachable machine before the prompt.
      machinesToChange(rack, [name]);
      await machineFinder({ spec, ...rack.watch })(entry, options.stop);
      if (!isRebooting(rack.journal, name))
        await forgetSteps(rack.journal, [rebootStepId(name), rebootedStepId(name)], options.command);
      const plan = planOf(rack);
      const done = `${name} has rebooted and is healthy`;
      const proposal = await proposeSteps(rack, plan, { machines: [entry], approval: options.approval, done });
      await warnOfEvictions(rack, [entry]);
      return { ...proposal, view: await viewGates(rack, plan, proposal.view) };
    },
  });
}
