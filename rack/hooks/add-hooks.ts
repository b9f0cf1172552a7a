import { defineFault } from '../../core/fault.ts';
import type { Gate, GateAnswer } from '../../core/plan/gate.ts';
import { done, type Plan, type Step, todo } from '../../core/plan/step.ts';
import type { Clock } from '../../core/ports.ts';
import type { Hook } from '../../core/rack-spec/keys/hooks.ts';
import { type Millis, minutes } from '../../core/values/millis.ts';
import { beforeMachines, isBeginning } from '../control/before-machines.ts';

const notReady = defineFault<{ hook: string; reason: string; span: number }>('rack/hook-not-ready', {
  kind: 'operator',
  exitCode: 6,
  title: ({ reason, span }) => `For ${span} minutes ${reason}`,
  state: () => 'Nothing that comes after it was started.',
  remedy: ({ hook }) =>
    `Run the same command again when it is; or go on against it with --override hook-${hook}=REASON.`,
});

/** Asks one hook once, about a machine or about the run. */
export type AskHook = (hook: Hook, machine: string | undefined, signal: AbortSignal) => Promise<GateAnswer>;

/**
 * The same plan with these hooks in it. Around the run they are its first and last steps; before a machine they are gates of whatever
 * begins it; behind a machine they are steps for which all wait that come after it.
 */
export function addHooks(
  plan: Plan,
  hooks: readonly Hook[],
  { ask, clock }: { readonly ask: AskHook; readonly clock: Pick<Clock, 'monotonic'> },
): Plan {
  if (hooks.length === 0 || plan.length === 0) return plan;
  const at = (when: Hook['when']) => hooks.filter((hook) => hook.when === when);
  const gateOf = (hook: Hook, machine?: string) => patientGate(hook, (signal) => ask(hook, machine, signal), clock);

  const { steps: guarded, begun } = beforeMachines(plan, (step) =>
    isBeginning(step) ? at('before-machine').map((hook) => gateOf(hook, step.machine)) : [],
  );
  const first = at('before-run').map((hook) => hookStep(hook, gateOf(hook), []));
  const behind = at('after-machine');
  const lasts = new Map(behind.length === 0 ? [] : lastSteps(guarded).map(({ id, machine = '' }) => [id, machine]));
  const whole = guarded.flatMap((step): readonly Step[] => {
    const after = step.after.flatMap((id) => {
      const machine = lasts.get(id);
      const isOther = machine !== undefined && machine !== step.machine;
      return isOther ? behind.map((hook) => idOf(hook, machine)) : [id];
    });
    const machine = lasts.get(step.id);
    // Nobody is asked about a machine that this run has not touched.
    const isTouched = () => machine !== undefined && begun.has(machine);
    return [
      { ...step, after: after.length === 0 ? first.map(({ id }) => id) : after },
      ...(machine === undefined
        ? []
        : behind.map((hook) => hookStep(hook, gateOf(hook, machine), [step.id], { machine, isTouched }))),
    ];
  });
  const all = whole.map(({ id }) => id);
  return [...first, ...whole, ...at('after-run').map((hook) => hookStep(hook, gateOf(hook), all))];
}

const idOf = ({ name }: Hook, machine?: string) => `hook-${name}${machine === undefined ? '' : `/${machine}`}`;

/** Done when the hook has agreed in this run. */
function hookStep(
  hook: Hook,
  gate: Gate,
  after: readonly string[],
  about?: { readonly machine: string; readonly isTouched: () => boolean },
): Step {
  let hasAgreed = false;
  return {
    id: idOf(hook, about?.machine),
    title: `The hook ${hook.name} agrees${about === undefined ? '' : ` to ${about.machine}`}`,
    ...(about === undefined ? {} : { machine: about.machine, isHarmless: true }),
    after,
    timeout: minutes(hook.minutes),
    gates: [gate],
    check: async () => (hasAgreed || about?.isTouched() === false ? done : todo('is asked')),
    async apply() {
      hasAgreed = true;
    },
  };
}

/** The steps with which a machine is done: no other one of the same machine comes after them. */
const lastSteps = (plan: Plan): Plan =>
  plan.filter(
    (step) =>
      isBeginning(step) && !plan.some(({ machine, after }) => machine === step.machine && after.includes(step.id)),
  );

/** Who is not ready for longer than it may be says no. The step behind the gate has another time. */
function patientGate(
  { name, minutes: span }: Hook,
  ask: (signal: AbortSignal) => Promise<GateAnswer>,
  clock: Pick<Clock, 'monotonic'>,
): Gate {
  let since: Millis | undefined;
  return {
    id: `hook-${name}`,
    title: `The hook ${name} agrees`,
    async check(_found, signal) {
      since ??= clock.monotonic();
      const answer = await ask(signal);
      if (answer.kind !== 'wait' || clock.monotonic() - since < minutes(span)) return answer;
      return { kind: 'stop', fault: notReady({ hook: name, reason: answer.reason, span }) };
    },
  };
}
