import { faultFrom } from '../fault.ts';
import type { Journal } from '../journal/journal.ts';
import { askGates, type Gate, type GateAnswer, wait } from './gate.ts';
import type { Plan, Step } from './step.ts';

/** One gate as it answers now, for all machines of which it says the same: a stable shape, which `-o json` prints. */
export interface GateResult {
  readonly gate: string;
  readonly title: string;
  readonly status: 'stop' | 'wait' | 'pass';
  readonly machines: readonly string[];
  /** What was observed; of one that passes only when it is overridden. */
  readonly says?: string;
  /** What to do about it. */
  readonly hint?: string;
  /** `--override` does not go on against it. */
  readonly isFinal: boolean;
}

export interface Answered {
  readonly gate: Pick<Gate, 'id' | 'title' | 'hint' | 'isFinal'>;
  readonly machine: string;
  readonly answer: GateAnswer;
}

/** Stands in for the gates of a machine that could not be read, so that its silence is not taken for their consent. */
export const notAsked = (machine: string, thrown: unknown): Answered => ({
  gate: {
    id: 'answers',
    title: 'The machine says what it runs',
    hint: 'rackwright status tells who is silent, and what goes on from there.',
    isFinal: true,
  },
  machine,
  answer: wait(faultFrom(thrown).message),
});

/**
 * What the gates of a plan answer now, all of them and not only up to the first that objects. It changes nothing, and stops nothing: what
 * counts is their answer right before the effect. Steps that are done, begun or wait for something have no answers.
 */
export async function surveyGates(
  plan: Plan,
  journal: Pick<Journal, 'pastOf'>,
  signal: AbortSignal,
): Promise<readonly GateResult[]> {
  const ask = async ({ id, machine = id, check, gates: all = [] }: Step): Promise<readonly Answered[]> => {
    const gates = all.filter(({ holdsLater }) => !holdsLater);
    const past = journal.pastOf(id);
    if (gates.length === 0 || past.uncertain) return [];
    const verdict = await check(past, signal).catch((thrown: unknown) => notAsked(machine, thrown));
    if ('answer' in verdict) return [verdict];
    if (verdict.kind !== 'todo') return [];
    return Promise.all(
      gates.map(async (gate) => ({ gate, machine, answer: await askGates([gate], verdict.found, signal) })),
    );
  };
  return gather((await Promise.all(plan.map(ask))).flat());
}

const worst = ['stop', 'wait', 'pass'] as const;

const saidBy = (answer: GateAnswer) => {
  if (answer.kind === 'stop') return { says: answer.fault.message, hint: answer.fault.remedy };
  const says = answer.kind === 'wait' ? answer.reason : answer.overridden?.[0]?.says;
  return says === undefined ? {} : { says };
};

/** One line for all machines of which a gate says the same, the worst first. */
export const gather = (all: readonly Answered[]): readonly GateResult[] =>
  [...Map.groupBy(all, ({ gate, answer }) => JSON.stringify([gate.id, answer.kind, saidBy(answer).says])).values()]
    .flatMap((alike) =>
      alike.slice(0, 1).map(({ gate, answer }) => ({
        gate: gate.id,
        title: gate.title,
        status: answer.kind,
        machines: [...new Set(alike.map(({ machine }) => machine))],
        isFinal: gate.isFinal === true,
        ...(answer.kind === 'wait' && gate.hint !== undefined ? { hint: gate.hint } : {}),
        ...saidBy(answer),
      })),
    )
    .toSorted((one, other) => worst.indexOf(one.status) - worst.indexOf(other.status));
