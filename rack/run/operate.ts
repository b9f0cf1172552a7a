import { overrideGates, viewOverrides } from '../../core/plan/override-gates.ts';
import type { PlanView } from '../../core/plan/plan-view.ts';
import type { Plan } from '../../core/plan/step.ts';
import { obeyOrders } from '../control/obey-orders.ts';
import { withHooks } from '../hooks/rack-hooks.ts';
import { silenceAlerts } from '../hooks/silence-alerts.ts';
import type { OpenRack } from './open-rack.ts';
import type { RackJob } from './run-on-rack.ts';
import { outcomeOf, type RunOutcome } from './run-outcome.ts';
import { tryOut } from './try-out.ts';

/** What an operation would do to a rack, after it has looked and before anything is changed. `Yes` is what the operator answers. */
export interface Proposal<Yes> {
  /** Without steps when all of them are done: then nothing is asked. */
  readonly view: PlanView;
  /** Says what stands in the way before anybody is asked: throws it, or gives how the run ended while that was waited for. */
  readonly ensureReady?: () => Promise<RunOutcome | undefined>;
  /** Asks the operator, or finds his answer in the flags or in what he told an earlier run. */
  readonly ask: () => Promise<Yes>;
  /** The answer with which a dry run asks each step. */
  readonly assumed: Yes;
  /** The steps for that answer. */
  readonly plan: (yes: Yes) => Plan | Promise<Plan>;
  /** What is true when all of it is done, in words. */
  readonly done: string;
  /** The command line for what comes after that. */
  readonly next?: string;
}

/** An operation on a rack, as far as it differs from others. */
export interface Operation<Yes> extends Omit<RackJob, 'work'> {
  /** Looks at what is there and changes nothing. `early`: the run ended before there was a plan. */
  readonly propose: (rack: OpenRack) => Promise<Proposal<Yes> | { readonly early: RunOutcome }>;
}

/** The work of `runOnRack` for whatever changes a rack: look, show the plan, say what stands in the way, ask, do it. */
export const operate = <Yes>({ propose, ...job }: Operation<Yes>): RackJob => ({
  ...job,
  async work(rack) {
    const proposal = await propose(rack);
    return 'early' in proposal ? proposal.early : runProposal(rack, proposal);
  },
});

/** Shows the plan, says what stands in the way, asks, and does it; a dry run asks every step instead. */
export async function runProposal<Yes>(rack: OpenRack, proposal: Proposal<Yes>): Promise<RunOutcome> {
  const { emit, pause, readOnly, gateOverrides = new Map() } = rack.options;
  const { ensureReady, ask, assumed, done, next } = proposal;
  const view = viewOverrides(proposal.view, gateOverrides);
  const plan = async (yes: Yes) =>
    obeyOrders(overrideGates(withHooks(await proposal.plan(yes), rack), gateOverrides), rack.orders);
  emit({ type: 'plan.proposed', plan: view });
  await rack.options.judgePlan?.(view);
  if (view.steps.length === 0) return { kind: 'shown', steps: 0 };
  const early = await ensureReady?.();
  if (early !== undefined) return early;
  if (readOnly) return tryOut(rack, view, await plan(assumed));
  const answer = await ask().then(
    (yes) => ({ yes }),
    (thrown: unknown) => {
      // Ctrl-C at the question is leaving, not an answer.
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
    return outcomeOf(await rack.execute(steps)) ?? whole;
  } finally {
    await endSilence();
  }
}
