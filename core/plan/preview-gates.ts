import { faultFrom } from '../fault.ts';
import type { Journal } from '../journal/journal.ts';
import { allWithProgress, type OnProgress } from '../progress.ts';
import { evaluateGates, type Gate, type GateVerdict, wait } from './gate.ts';
import type { Plan, Step } from './step.ts';

/** The current result of one gate, for all machines with the same result. A stable format, printed by `-o json`. */
export interface GateResult {
  readonly gate: string;
  readonly title: string;
  readonly status: 'stop' | 'wait' | 'pass';
  readonly machines: readonly string[];
  /** What was observed. For a passing gate, present only if it is overridden. */
  readonly says?: string;
  /** What to do about it. */
  readonly hint?: string;
  /** The gate cannot be overridden with `--override`. */
  readonly isFinal: boolean;
}

export interface EvaluatedGate {
  readonly gate: Pick<Gate, 'id' | 'title' | 'hint' | 'isFinal'>;
  readonly machine: string;
  readonly answer: GateVerdict;
}

/** A placeholder result for a machine that could not be read, so that its gates do not appear to pass. */
export const unreachableGateResult = (machine: string, thrown: unknown): EvaluatedGate => ({
  gate: {
    id: 'answers',
    title: 'Machine is reachable and reports its state',
    hint: 'rackwright status shows which machines are unreachable and what to do next.',
    isFinal: true,
  },
  machine,
  answer: wait(faultFrom(thrown).message),
});

/**
 * Previews all gates of a plan, without stopping at the first objection. It changes and blocks nothing: only the
 * evaluation right before `apply` counts. Steps that are done, started or blocked have no results.
 */
export async function previewGates(
  plan: Plan,
  journal: Pick<Journal, 'pastOf'>,
  signal: AbortSignal,
  onProgress?: OnProgress,
): Promise<readonly GateResult[]> {
  const evaluateStep = async ({
    id,
    machine = id,
    check,
    gates: all = [],
  }: Step): Promise<readonly EvaluatedGate[]> => {
    const gates = all.filter(({ holdsLater }) => !holdsLater);
    const past = journal.pastOf(id);
    if (gates.length === 0 || past.uncertain) return [];
    const verdict = await check(past, signal).catch((thrown: unknown) => unreachableGateResult(machine, thrown));
    if ('answer' in verdict) return [verdict];
    if (verdict.kind !== 'todo') return [];
    return Promise.all(
      gates.map(async (gate) => ({ gate, machine, answer: await evaluateGates([gate], verdict.found, signal) })),
    );
  };
  return groupGateResults((await allWithProgress(plan.map(evaluateStep), onProgress)).flat());
}

const statusOrder = ['stop', 'wait', 'pass'] as const;

const describeVerdict = (answer: GateVerdict) => {
  if (answer.kind === 'stop') return { says: answer.fault.message, hint: answer.fault.remedy };
  const message = answer.kind === 'wait' ? answer.reason : answer.overridden?.[0]?.says;
  return message === undefined ? {} : { says: message };
};

/** Groups machines with the same gate result, worst first. */
export const groupGateResults = (all: readonly EvaluatedGate[]): readonly GateResult[] =>
  [
    ...Map.groupBy(all, ({ gate, answer }) =>
      JSON.stringify([gate.id, answer.kind, describeVerdict(answer).says]),
    ).values(),
  ]
    .flatMap((alike) =>
      alike.slice(0, 1).map(({ gate, answer }) => ({
        gate: gate.id,
        title: gate.title,
        status: answer.kind,
        machines: [...new Set(alike.map(({ machine }) => machine))],
        isFinal: gate.isFinal === true,
        ...(answer.kind === 'wait' && gate.hint !== undefined ? { hint: gate.hint } : {}),
        ...describeVerdict(answer),
      })),
    )
    .toSorted((one, other) => statusOrder.indexOf(one.status) - statusOrder.indexOf(other.status));
