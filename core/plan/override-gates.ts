import { defineFault } from '../fault.ts';
import { evaluateGates, type Gate } from './gate.ts';
import { gateNameOf } from './gate-names.ts';
import type { PlanView } from './plan-view.ts';
import type { Plan } from './step.ts';

/** The operator's reason for each overridden gate, keyed by gate id. */
export type GateOverrides = ReadonlyMap<string, string>;

const overrideRefused = defineFault<{ gate: string; why: string; allowed: readonly string[] }>(
  'core/gate-not-overridden',
  {
    kind: 'operator',
    exitCode: 4,
    title: ({ gate, why }) => `--override ${gate}: ${why}`,
    state: () => 'Nothing was started.',
    remedy: ({ allowed }) =>
      allowed.length === 0
        ? 'Remove the flag: no gate in this plan can be overridden.'
        : `Gates that can be overridden: ${allowed.join(', ')}.`,
  },
);

/** Throws `core/gate-not-overridden` for a gate that is not in the plan or cannot be overridden. */
export function ensureOverridable(plan: Plan, overrides: GateOverrides): void {
  const gates = new Map(plan.flatMap((step) => (step.gates ?? []).map((gate) => [gate.id, gate] as const)));
  const allowed = [...gates.values()].filter(({ isFinal }) => isFinal !== true).map(({ id }) => id);
  for (const gate of overrides.keys()) {
    if (allowed.includes(gate)) continue;
    const why = gates.has(gate) ? 'this gate cannot be overridden' : 'no such gate in this plan';
    throw overrideRefused({ gate: gateNameOf(gate), why, allowed: allowed.map(gateNameOf) });
  }
}

/** Returns the plan with these gates overridden: their objections are recorded but do not block. */
export const overrideGates = (plan: Plan, overrides: GateOverrides): Plan =>
  overrides.size === 0
    ? plan
    : plan.map((step) => {
        if (step.gates === undefined) return step;
        return { ...step, gates: step.gates.map((gate) => withReason(gate, overrides.get(gate.id))) };
      });

function withReason(gate: Gate, reason: string | undefined): Gate {
  if (reason === undefined || gate.isFinal === true) return gate;
  return {
    ...gate,
    async check(found, signal) {
      const answer = await evaluateGates([gate], found, signal);
      if (answer.kind === 'pass') return answer;
      const message = answer.kind === 'wait' ? answer.reason : answer.fault.message;
      return { kind: 'pass', overridden: [{ check: gate.id, says: message, reason }] };
    },
  };
}

/** Adds the override reasons to the gates of a plan view. */
export const viewOverrides = (view: PlanView, overrides: GateOverrides): PlanView =>
  overrides.size === 0
    ? view
    : {
        ...view,
        steps: view.steps.map((step) => {
          if (step.gates === undefined) return step;
          const gates = step.gates.map((gate) => {
            const override = overrides.get(gate.id);
            return override === undefined ? gate : { ...gate, override };
          });
          return { ...step, gates };
        }),
      };
