import { machineFinder } from '../../../rack/machines/matching/find-machine.ts';
import { runsTarget, upgradeTarget } from '../../../rack/machines/upgrade-target.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import type { Proposal } from '../../../rack/run/operate.ts';
import { viewPlan } from '../../../rack/run/view-plan.ts';
import type { ObservedMachine } from './inspect-machines.ts';
import { stagePlan } from './upgrade-plan.ts';

/**
 * Plans `--stage`, which is safe at any time: it only pre-pulls the installer on every machine. The new image is not
 * written to disk, because any power cut would then boot it.
 */
export async function proposeStage(
  { options, watch, cluster }: OpenRack,
  seen: readonly ObservedMachine[],
): Promise<Proposal<undefined>> {
  const { spec } = options.rackFile;
  const target = upgradeTarget(spec);
  const machines = seen
    .filter(({ entry, observation }) => !runsTarget(observation, upgradeTarget(spec, entry)))
    .map(({ entry }) => entry);
  const plan = stagePlan(machines, { find: machineFinder({ spec, ...watch }), cluster, spec, target });
  const viewed = { spec: { ...spec, machines }, rack: watch.rack(), disks: new Map(), checks: [], blocked: new Map() };
  return {
    view: { ...(await viewPlan(viewed, plan)), estimatedMinutes: estimatePlan(plan) },
    // No confirmation is needed, because nothing that a machine runs changes.
    approve: async () => undefined,
    assumed: undefined,
    plan: () => plan,
    done: `Talos ${target.version} installer pre-pulled on ${machines.map(({ name }) => name).join(', ')}; nothing was upgraded. Talos deletes the image after about an hour`,
    next: options.resumeCommand.replace(/ --stage(?= |$)/, ''),
  };
}
