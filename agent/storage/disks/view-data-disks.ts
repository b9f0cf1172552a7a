import type { CheckResult } from '../../../core/plan/check-result.ts';
import type { PlanView } from '../../../core/plan/plan-view.ts';
import type { Plan } from '../../../core/plan/step.ts';
import type { MachineSpec } from '../../../core/rack-spec/rack-spec.ts';
import { estimatePlan } from '../../../rack/run/estimate-steps.ts';
import type { OpenRack } from '../../../rack/run/open-rack.ts';
import { digestPlan, viewDisk, viewPlan } from '../../../rack/run/view-plan.ts';
import type { DataDisk } from './data-disks.ts';

export interface PlannedDisks {
  readonly entry: MachineSpec;
  /** The disks that will be written. Empty when `reasons` is not. */
  readonly disks: readonly DataDisk[];
  readonly reasons: readonly string[];
}

/**
 * Builds the plan view with every data disk that will be written. A machine's refused disks appear as a failed check
 * with the given id.
 */
export async function viewDataDisks(
  { options, watch }: Pick<OpenRack, 'options' | 'watch'>,
  machines: readonly PlannedDisks[],
  plan: Plan,
  { check, hint }: Pick<CheckResult, 'check'> & { readonly hint: string },
): Promise<PlanView> {
  const spec = { ...options.rackFile.spec, machines: [...new Set(machines.map(({ entry }) => entry))] };
  const held = machines.filter(({ reasons }) => reasons.length > 0);
  const checks = held.map(
    ({ entry, reasons }): CheckResult => ({
      ...{ check, machine: entry.name, status: 'fail', says: `${reasons.join('; ')}.` },
      hint,
    }),
  );
  // One pool of a machine may be created even though another is refused.
  const isWritten = (machine: MachineSpec) =>
    machines.some(({ entry, disks }) => entry === machine && disks.length > 0);
  const blocked = new Map(held.filter(({ entry }) => !isWritten(entry)).map(({ entry }) => [entry.name, [check]]));
  const view = await viewPlan({ spec, rack: watch.rack(), disks: new Map(), checks, blocked }, plan);
  const disksOf = (name: string) => machines.filter(({ entry }) => entry.name === name).flatMap(({ disks }) => disks);
  const withDisks = view.machines.map((machine) => {
    const disks = disksOf(machine.name).map(({ disk }) => viewDisk(disk));
    return disks.length === 0 ? machine : { ...machine, pool: disks };
  });
  const idsOf = (name: string) => disksOf(name).map(({ id }) => id);
  const digest = await digestPlan(spec, withDisks, (name) => idsOf(name).join(' '));
  return { ...view, machines: withDisks, digest, estimatedMinutes: estimatePlan(plan) };
}
