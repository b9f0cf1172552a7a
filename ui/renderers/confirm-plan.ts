import { disksWritten, type PlanView } from '../../core/plan/plan-view.ts';
import { plural } from '../../core/values/plural.ts';
import { printable } from '../text/printable.ts';
import { type InputStream, promptLine } from './prompt-line.ts';
import type { Sink } from './sink.ts';

export type Answer = 'yes' | 'no';

export interface ConfirmOptions {
  /** The machines that would lose data, whose names must be typed exactly. Empty if a plain yes is enough. */
  readonly needsTypedNames: readonly string[];
}

/**
 * Prompts for approval of a plan that has been shown. If data would be lost, it asks for each machine's name in turn.
 * An answer that is neither yes nor no is treated as a typo and prompts again. An empty line, "no", EOF, an aborted
 * `signal` and a non-terminal input all mean no.
 */
export async function confirmPlan(
  plan: PlanView,
  { needsTypedNames }: ConfirmOptions,
  ports: { readonly input: InputStream; readonly sink: Sink },
  signal: AbortSignal,
): Promise<Answer> {
  if (ports.input.isTTY !== true) {
    ports.sink.write(`${refusal(plan, needsTypedNames)}\n`);
    return 'no';
  }
  for (const question of questionsOf(plan, needsTypedNames)) {
    let typed = await promptLine(question.text, ports, signal);
    while (typed !== undefined && !question.isYes(typed) && !isNo(typed)) {
      ports.sink.write(`${question.unclear(printable(typed, { isUtf8: false }))} Nothing has been written yet.\n`);
      typed = await promptLine(question.text, ports, signal);
    }
    if (typed !== undefined && question.isYes(typed)) continue;
    ports.sink.write(typed === undefined ? '\nNothing was written.\n' : 'Nothing was written.\n');
    return 'no';
  }
  return 'yes';
}

const isNo = (typed: string) => /^\s*(no?)?\s*$/i.test(typed);

interface Question {
  readonly text: string;
  readonly isYes: (typed: string) => boolean;
  /** The message for an answer that is neither yes nor no. */
  readonly unclear: (typed: string) => string;
}

function questionsOf(plan: PlanView, names: readonly string[]): readonly Question[] {
  if (names.length > 0) {
    return names.map((name) => ({
      text: `This destroys data on ${named(name)}. Type its name to confirm, or Enter to cancel: `,
      isYes: (typed) => typed === name,
      unclear: (typed) => `"${typed}" does not match ${named(name)}.`,
    }));
  }
  const written = plan.machines.flatMap(disksWritten).length;
  const what = written === 0 ? 'Run these steps?' : `Write ${plural(written, 'disk')} and run these steps?`;
  return [
    {
      text: `${what} [y/N] `,
      isYes: (typed) => /^\s*y(es)?\s*$/i.test(typed),
      unclear: () => 'Type y or n.',
    },
  ];
}

const refusal = ({ rack }: PlanView, names: readonly string[]): string =>
  names.length === 0
    ? 'Nothing was written: the plan needs approval, but standard input is not a terminal. Add --yes to run it.'
    : `Nothing was written: data on ${names.map(named).join(', ')} would be lost, and standard input is not a terminal. Add --yes and ${names.length === 1 ? `--confirm ${named(names[0] ?? rack)}` : `--confirm ${named(rack)}`} to run this plan.`;

const named = (name: string): string => printable(name, { isUtf8: false });
