import type { Gate } from '../../core/plan/gate.ts';
import type { Plan, Step } from '../../core/plan/step.ts';

/** Whether a step starts or continues disrupting its machine. */
export const disruptsMachine = ({ machine, isHarmless }: Step): boolean => machine !== undefined && isHarmless !== true;

/**
 * Adds gates that are evaluated before work on a machine starts, and before steps that change no machine. A machine in
 * progress is finished without them, because stopping halfway would leave it drained or out of etcd. `started` lists the
 * machines started in this run.
 */
export function gateMachineStart(
  plan: Plan,
  gatesOf: (step: Step) => readonly Gate[],
): { readonly steps: Plan; readonly begun: ReadonlySet<string> } {
  const started = new Set<string>();
  const begin = (step: Step) => {
    if (step.machine !== undefined && disruptsMachine(step)) started.add(step.machine);
  };
  const steps = plan.map((step): Step => {
    const { apply, machine } = step;
    if (apply === undefined) return step;
    const gates = gatesOf(step).map(
      (gate): Gate => ({
        ...gate,
        check: async (...args) =>
          machine !== undefined && started.has(machine) ? { kind: 'pass' } : gate.check(...args),
      }),
    );
    return {
      ...step,
      async check(past, signal) {
        // An earlier run started this step.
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
  return { steps, begun: started };
}
