import { defineFault } from '../../core/fault.ts';
import type { Gate, GateVerdict } from '../../core/plan/gate.ts';
import { done, type Plan, type Step, todo } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import type { Hook } from '../../core/rack-spec/keys/hooks.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { plural } from '../../core/values/plural.ts';
import { disruptsMachine, gateMachineStart } from '../control/gate-machine-start.ts';

const notReady = defineFault<{ hook: string; reason: string; span: number }>('rack/hook-not-ready', {
  kind: 'operator',
  exitCode: 6,
  title: ({ reason, span }) => `Timed out after ${plural(span, 'minute')}: ${reason}`,
  state: () => 'No later step was started.',
  remedy: ({ hook }) =>
    `Run the command again when the hook is ready, or override it with --override hook-${hook}=REASON.`,
});

/** Calls one hook once, for a machine or for the run. */
export type CallHook = (hook: Hook, machine: string | undefined, signal: AbortSignal) => Promise<GateVerdict>;

/**
 * Adds hooks to a plan. `before-run` and `after-run` hooks become its first and last steps. `before-machine` hooks
 * become gates on a machine's first steps. `after-machine` hooks become steps that all later steps wait for.
 */
export function addHooks(
  plan: Plan,
  hooks: readonly Hook[],
  { call: evaluate, clock }: { readonly call: CallHook; readonly clock: Pick<Clock, 'monotonic'> },
): Plan {
  if (hooks.length === 0 || plan.length === 0) return plan;
  const at = (when: Hook['when']) => hooks.filter((hook) => hook.when === when);
  const gateOf = (hook: Hook, machine?: string) => hookGate(hook, (signal) => evaluate(hook, machine, signal), clock);

  const { steps: guarded, begun } = gateMachineStart(plan, (step) =>
    disruptsMachine(step) ? at('before-machine').map((hook) => gateOf(hook, step.machine)) : [],
  );
  const first = at('before-run').map((hook) => hookStep(hook, gateOf(hook), []));
  const afterMachineHooks = at('after-machine');
  const machineByLastStep = new Map(
    afterMachineHooks.length === 0 ? [] : lastSteps(guarded).map(({ id, machine = '' }) => [id, machine]),
  );
  const allSteps = guarded.flatMap((step): readonly Step[] => {
    const after = step.after.flatMap((id) => {
      const machine = machineByLastStep.get(id);
      const isOther = machine !== undefined && machine !== step.machine;
      return isOther ? afterMachineHooks.map((hook) => idOf(hook, machine)) : [id];
    });
    const machine = machineByLastStep.get(step.id);
    // Skip the hook for a machine that this run has not changed.
    const isTouched = () => machine !== undefined && begun.has(machine);
    return [
      { ...step, after: after.length === 0 ? first.map(({ id }) => id) : after },
      ...(machine === undefined
        ? []
        : afterMachineHooks.map((hook) => hookStep(hook, gateOf(hook, machine), [step.id], { machine, isTouched }))),
    ];
  });
  const all = allSteps.map(({ id }) => id);
  return [...first, ...allSteps, ...at('after-run').map((hook) => hookStep(hook, gateOf(hook), all))];
}

const idOf = ({ name }: Hook, machine?: string) => `hook-${name}${machine === undefined ? '' : `/${machine}`}`;

/** A step that is done once the hook has passed in this run. */
function hookStep(
  hook: Hook,
  gate: Gate,
  after: readonly string[],
  about?: { readonly machine: string; readonly isTouched: () => boolean },
): Step {
  let hasPassed = false;
  return {
    id: idOf(hook, about?.machine),
    title: `Run hook ${hook.name}${about === undefined ? '' : ` for ${about.machine}`}`,
    ...(about === undefined ? {} : { machine: about.machine, isHarmless: true }),
    after,
    timeout: minutes(hook.minutes),
    gates: [gate],
    check: async () => (hasPassed || about?.isTouched() === false ? done : todo('has not run yet')),
    async apply() {
      hasPassed = true;
    },
  };
}

/** Each machine's final steps: those that no other step of the same machine depends on. */
const lastSteps = (plan: Plan): Plan =>
  plan.filter(
    (step) =>
      disruptsMachine(step) && !plan.some(({ machine, after }) => machine === step.machine && after.includes(step.id)),
  );

/**
 * A gate that fails if the hook stays not ready beyond its timeout. That is separate from the guarded step's timeout.
 */
function hookGate(
  { name, minutes: span }: Hook,
  evaluate: (signal: AbortSignal) => Promise<GateVerdict>,
  clock: Pick<Clock, 'monotonic'>,
): Gate {
  let since: Millis | undefined;
  return {
    id: `hook-${name}`,
    title: `Run hook ${name}`,
    async check(_found, signal) {
      since ??= clock.monotonic();
      const answer = await evaluate(signal);
      if (answer.kind !== 'wait' || clock.monotonic() - since < minutes(span)) return answer;
      return { kind: 'stop', fault: notReady({ hook: name, reason: answer.reason, span }) };
    },
  };
}
