import type { PlannedStep } from '../../core/plan/plan-view.ts';
import { withoutMachine } from '../run/group-by-machine.ts';
import { stepName } from '../run/step-name.ts';

/** A single step, or a sequence of steps that a plan repeats for several machines. */
export interface StepGroup {
  /** With several machines, `anyMachine` stands for the name. */
  readonly titles: readonly string[];
  /** In the order of the plan; empty for a single step. */
  readonly machines: readonly string[];
  /** Each machine starts only after the previous one has finished. */
  readonly isSequential: boolean;
}

/** Merges adjacent repetitions of the same steps for different machines. The order of the plan is kept. */
export function groupSteps(steps: readonly PlannedStep[]): readonly StepGroup[] {
  const titles = steps.map((step) => withoutMachine(stepName(step), step.machine ?? ''));
  const groups: StepGroup[] = [];
  for (let at = 0, step = steps[0]; step !== undefined; step = steps[at]) {
    const rounds = longestRepetition(steps, titles, at);
    const length = rounds[0]?.length ?? 0;
    groups.push(
      rounds.length < 2
        ? { titles: [stepName(step)], machines: [], isSequential: false }
        : {
            titles: titles.slice(at, at + length),
            machines: rounds.map(([first]) => first?.machine ?? ''),
            isSequential: rounds.slice(1).every(([first], index) => first?.after.includes(lastIdOf(rounds[index]))),
          },
    );
    at += rounds.length < 2 ? 1 : rounds.length * length;
  }
  return groups;
}

type Round = readonly PlannedStep[];

const lastIdOf = (round: Round | undefined): string => round?.at(-1)?.id ?? '';

/** Returns the steps of one machine that start at `from`, followed by each repetition for another machine. */
function longestRepetition(steps: Round, titles: readonly string[], from: number): readonly Round[] {
  const machine = steps[from]?.machine;
  if (machine === undefined) return [];
  let length = 1;
  while (steps[from + length]?.machine === machine) length += 1;
  const rounds: Round[] = [];
  const seen = new Set<string>();
  for (let at = from; ; at += length) {
    const round = steps.slice(at, at + length);
    const name = round[0]?.machine;
    const isSame = round.every((step, index) => step.machine === name && titles[at + index] === titles[from + index]);
    if (name === undefined || seen.has(name) || round.length < length || !isSame) return rounds;
    seen.add(name);
    rounds.push(round);
  }
}
