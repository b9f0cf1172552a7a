import type { PlannedPartition } from '../../core/plan/plan-view.ts';
import type { Plan } from '../../core/plan/step.ts';
import type { MachineSpec } from '../../core/rack-spec/rack-spec.ts';
import { type Approval, requestApproval } from './approve-plan.ts';
import type { OpenRack } from './open-rack.ts';
import type { Proposal } from './operate.ts';
import { viewPlan } from './view-plan.ts';

export interface ProposeStepsOptions {
  readonly machines: readonly MachineSpec[];
  readonly approval: Approval;
  /** The success message. */
  readonly done: string;
  /** The names that must be typed to confirm, and a description of what happens to them. */
  readonly losing?: { readonly names: readonly string[]; readonly does: string } | undefined;
  /** The partition that the steps wipe, by machine. */
  readonly partitions?: ReadonlyMap<string, PlannedPartition> | undefined;
}

/** Proposes steps that wipe no whole disk. A plain yes is enough unless `losing` is set. */
export async function proposeSteps(
  { options, watch }: Pick<OpenRack, 'options' | 'watch'>,
  plan: Plan,
  { machines, approval, done, losing, partitions }: ProposeStepsOptions,
): Promise<Proposal<'flags' | 'prompt'>> {
  const spec = { ...options.rackFile.spec, machines };
  const view = await viewPlan(
    { spec, rack: watch.rack(), disks: new Map(), partitions, checks: [], blocked: new Map() },
    plan,
  );
  return {
    view,
    approve: () => requestApproval(view, losing?.names ?? [], approval, losing?.does),
    assumed: 'flags',
    plan: () => plan,
    done,
  };
}
