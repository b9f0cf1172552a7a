import { machineFinder } from '../../../rack/machines/choosing/find-machine.ts';
import { runsTarget, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import type { SeenMachine } from './look-at-systems.ts';
import { stagePlan } from './upgrade-plan.ts';

/**
 * Only what can be done at any hour: the installer onto every machine. It is not written beside the system that runs, since any power
 * cut would boot it then (docs/decisions/0062).
 */
export async function proposeStage(
  { options, watch, cluster }: OpenRack,
  seen: readonly SeenMachine[],
): Promise<Proposal<undefined>> {
  const { spec } = options.rackFile;
  const target = upgradeTarget(spec);
  const machines = seen.filter(({ observation }) => !runsTarget(observation, target)).map(({ entry }) => entry);
  const plan = stagePlan(machines, { find: machineFinder({ spec, ...watch }), cluster, target });
  const viewed = { spec: { ...spec, machines }, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map() };
  return {
    view: { ...(await viewPlan(viewed, plan)), estimatedMinutes: estimatePlan(plan) },
    // Nothing on a machine is otherwise afterwards.
    ask: async () => undefined,
    assumed: undefined,
    plan: () => plan,
    done: `${machines.map(({ name }) => name).join(', ')} ${machines.length === 1 ? 'has' : 'have'} the installer of Talos ${target.version}, and run what they ran`,
    next: options.resumeCommand.replace(/ --stage(?= |$)/, ''),
  };
}
