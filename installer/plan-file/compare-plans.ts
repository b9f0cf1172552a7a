import type { RackSpec } from '../../core/rack-spec/rack-spec.ts';
import type { RackMemory } from '../../rack/memory/rack-memory.ts';
import { digestPlan } from '../../rack/run/view-plan.ts';
import type { InstallProposal } from '../plan/propose-install.ts';
import { changedFacts, factsOf, type PlanFacts, writesIn } from './plan-facts.ts';
import type { PlanFile } from './plan-file.ts';

interface PlanNow {
  readonly spec: RackSpec;
  readonly memory: Pick<RackMemory, 'installOf'>;
  readonly now: Pick<InstallProposal, 'rack' | 'view' | 'disks'>;
}

/**
 * Lists how the current plan deviates from the saved one: in its facts, the disks that it writes, or its digest. A
 * machine whose install an earlier run has started has necessarily changed and is left to its own step; for the digest
 * it counts as planned, with the disk on which that install started.
 */
export async function comparePlans(
  { facts, plan }: Pick<PlanFile, 'facts' | 'plan'>,
  { spec, memory, now }: PlanNow,
): Promise<readonly string[]> {
  const { rack, view, disks } = now;
  const wasStarted = (name: string) => memory.installOf(name).wasStarted;
  const rest = (some: PlanFacts): PlanFacts =>
    Object.fromEntries(Object.entries(some).filter(([name]) => !wasStarted(name)));
  const changes = [
    ...changedFacts(rest(facts), rest(factsOf(spec, rack))),
    ...changedFacts(rest(writesIn(plan)), rest(writesIn(view))),
  ];
  if (changes.length > 0) return changes;
  const planned = new Map(plan.machines.map((machine) => [machine.name, machine]));
  const machines = view.machines.map(
    (machine) => (wasStarted(machine.name) ? planned.get(machine.name) : undefined) ?? machine,
  );
  // A machine that already ran from its disk at planning time has no disk in the plan.
  const startedOn = (name: string) =>
    planned.get(name)?.writes === undefined ? undefined : memory.installOf(name).disk;
  const digest = await digestPlan(spec, machines, (name) => (wasStarted(name) ? startedOn(name) : disks.get(name)?.id));
  return digest === plan.digest ? [] : [`the plan digest was ${plan.digest} and is ${digest}`];
}
