import { disksWritten, type PlanView } from '../../core/plan/plan-view.ts';
import { count } from '../answers/render-plan.ts';
import { printable } from '../text/printable.ts';
import { askLine, type InputStream } from './ask-line.ts';
import type { Sink } from './sink.ts';

export type Answer = 'yes' | 'no';

export interface AskOptions {
  /** Each must be typed exactly, because data of that machine would be lost; none when a plain yes is enough. */
  readonly needsTypedNames: readonly string[];
}

/**
 * Asks whether the plan, which has been shown, is to be run; where data would be lost, for the name of one machine after
 * the other. What is neither a yes nor a no is a slip of the hand, and is asked again. No is an empty line, the word, the
 * end of the input, an aborted `signal`, and an input that is not a terminal, where nobody can be asked.
 */
export async function askToWrite(
  plan: PlanView,
  { needsTypedNames }: AskOptions,
  ports: { readonly input: InputStream; readonly sink: Sink },
  signal: AbortSignal,
): Promise<Answer> {
  if (ports.input.isTTY !== true) {
    ports.sink.write(`${refusal(plan, needsTypedNames)}\n`);
    return 'no';
  }
  for (const question of questionsOf(plan, needsTypedNames)) {
    let typed = await askLine(question.text, ports, signal);
    while (typed !== undefined && !question.isYes(typed) && !isNo(typed)) {
      ports.sink.write(`${question.unclear(printable(typed, { isUtf8: false }))} Nothing was written so far.\n`);
      typed = await askLine(question.text, ports, signal);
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
  /** What is said to an answer that is neither a yes nor a no. */
  readonly unclear: (typed: string) => string;
}

function questionsOf(plan: PlanView, names: readonly string[]): readonly Question[] {
  if (names.length > 0) {
    return names.map((name) => ({
      text: `This destroys data on ${named(name)}. Type its name to go on, or nothing to leave: `,
      isYes: (typed) => typed === name,
      unclear: (typed) => `"${typed}" is not ${named(name)}.`,
    }));
  }
  const written = plan.machines.flatMap(disksWritten).length;
  const what = written === 0 ? 'Run these steps?' : `Write ${count(written, 'disk')} and run these steps?`;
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
    ? 'Nothing was written: this needs a yes, and standard input is not a terminal. Add --yes to run this plan.'
    : `Nothing was written: data of ${names.map(named).join(', ')} would be lost, and standard input is not a terminal. Add --yes and ${names.length === 1 ? `--confirm ${named(names[0] ?? rack)}` : `--confirm ${named(rack)}`} to run this plan.`;

const named = (name: string): string => printable(name, { isUtf8: false });
