import { overrideGates, viewOverrides } from '../../core/plan/override-gates.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { Plan } from '../../core/plan/step.ts';
import { withPauseAndLockGate } from '../control/pause-and-lock-gate.ts';
import { withHooks } from '../hooks/rack-hooks.ts';
import { silenceAlerts } from '../hooks/silence-alerts.ts';
import { runDryRun } from './dry-run.ts';
import type { OpenRack } from './open-rack.ts';
import type { RackJob } from './run-on-rack.ts';
import { outcomeOf, type RunOutcome } from './run-outcome.ts';

/**
 * What an operation would do to a rack, after inspection and before any change. `Yes` is the type of the operator's
 * approval.
 */
export interface Proposal<Yes> {
  /** Has no steps if all are done; then there is no prompt. */
  readonly view: PlanView;
  /**
   * Checks for blockers before the prompt. Throws the blocker, or returns the outcome if the run ended while waiting
   * for it.
   */
  readonly ensureReady?: () => Promise<RunOutcome | undefined>;
  /** Gets approval from a prompt, the flags or an earlier run. */
  readonly approve: () => Promise<Yes>;
  /** The approval that a dry run assumes. */
  readonly assumed: Yes;
  /** Builds the steps for that approval. */
  readonly plan: (yes: Yes) => Plan | Promise<Plan>;
  /** The success message. */
  readonly done: string;
  /** The suggested next command. */
  readonly next?: string;
}

/** The operation-specific part of a rack job. */
export interface Operation<Yes> extends Omit<RackJob, 'work'> {
  /** Inspects the rack without changing it. `early`: the run ended before a plan was built. */
  readonly propose: (rack: OpenRack) => Promise<Proposal<Yes> | { readonly early: RunOutcome }>;
}

/**
 * Builds the `runOnRack` job for an operation that changes a rack: inspect, show the plan, check for blockers, prompt,
 * run.
 */
export const operate = <Yes>({ propose, ...job }: Operation<Yes>): RackJob => ({
  ...job,
  async work(rack) {
    const proposal = await propose(rack);
    return 'early' in proposal ? proposal.early : runProposal(rack, proposal);
  },
});

/** Shows the plan, checks for blockers, prompts and runs it. A dry run checks every step instead of the last two. */
export async function runProposal<Yes>(rack: OpenRack, proposal: Proposal<Yes>): Promise<RunOutcome> {
  const { emit, pause, readOnly, gateOverrides = new Map() } = rack.options;
  const { ensureReady, approve, assumed, done, next } = proposal;
  const view = viewOverrides(proposal.view, gateOverrides);
  const plan = async (yes: Yes) =>
    withPauseAndLockGate(overrideGates(withHooks(await proposal.plan(yes), rack), gateOverrides), rack.orders);
  emit({ type: 'plan.proposed', plan: view });
  await rack.options.validatePlan?.(view);
  if (view.steps.length === 0) return { kind: 'shown', steps: 0 };
  const early = await ensureReady?.();
  if (early !== undefined) return early;
  if (readOnly) return runDryRun(rack, view, await plan(assumed));
  const answer = await approve().then(
    (yes) => ({ yes }),
    (thrown: unknown) => {
      // Ctrl-C at the prompt is an interrupt, not a refusal.
      if (pause.aborted) return undefined;
      throw thrown;
    },
  );
  if (answer === undefined) return { kind: 'interrupted' };
  emit({ type: 'plan.approved', plan: view.digest });
  const { rackFile } = rack.options;
  const endSilence = await silenceAlerts({ ...rackFile, ...rack.ports, run: rack.run, emit });
  try {
    const steps = await plan(answer.yes);
    const whole = { kind: 'done', what: done, ...(next === undefined ? {} : { next }) } as const;
    return outcomeOf(await rack.execute(rack.options.amendPlan?.(steps, rack) ?? steps)) ?? whole;
  } finally {
    await endSilence();
  }
}
