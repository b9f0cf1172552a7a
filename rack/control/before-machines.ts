import type { Gate } from '../../core/plan/gate.ts';
import type { Plan, Step } from '../../core/plan/step.ts';

/** A step that begins to change its machine, or goes on with it. */
export const isBeginning = ({ machine, isHarmless }: Step): boolean => machine !== undefined && isHarmless !== true;

/**
 * The same plan, in which these gates are asked before a machine is begun, and before whatever changes none. A machine that is under
 * way is brought to its end without them: half way it would lack its pods, or a member of etcd. `begun` names those of this run.
 */
export function beforeMachines(
  plan: Plan,
  gatesOf: (step: Step) => readonly Gate[],
): { readonly steps: Plan; readonly begun: ReadonlySet<string> } {
  const begun = new Set<string>();
  const begin = (step: Step) => {
    if (step.machine !== undefined && isBeginning(step)) begun.add(step.machine);
  };
  const steps = plan.map((step): Step => {
    const { apply, machine } = step;
    if (apply === undefined) return step;
    const gates = gatesOf(step).map(
      (gate): Gate => ({
        ...gate,
        check: async (...asked) =>
          machine !== undefined && begun.has(machine) ? { kind: 'pass' } : gate.check(...asked),
      }),
    );
    return {
      ...step,
      async check(past, signal) {
        // An earlier run has begun it.
        if (past.uncertain) begin(step);
        return step.check(past, signal);
      },
      gates: [...gates, ...(step.gates ?? [])],
      apply(found, signal) {
        begin(step);
        return apply(found, signal);
      },
    };
  });
  return { steps, begun };
}
