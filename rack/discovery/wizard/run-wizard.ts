import type { Wizard } from './question.ts';

/** Keyed by question id. */
export type Answers = Readonly<Record<string, string>>;

export interface WizardIo {
  readonly say: (line: string) => void;
  /** Resolves to `undefined` if the operator quits. */
  readonly readLine: (prompt: string) => Promise<string | undefined>;
  /** Called with all answers after each new one. */
  readonly keep: (answers: Answers) => Promise<void>;
}

/**
 * Prompts for each question without a valid answer in `earlier`, until it has one. Returns `undefined` if the operator
 * quits.
 */
export async function runWizard<Result>(
  interview: Wizard<Result>,
  earlier: Answers,
  { say, readLine, keep }: WizardIo,
): Promise<Result | undefined> {
  const answers = { ...earlier };
  let next = interview.next();
  while (next.done !== true) {
    const { id, explains, label, proposed, refuses } = next.value;
    let answer = answers[id] ?? '';
    const objection = () => (answer === '' ? 'An answer is required.' : refuses(answer));
    for (const line of objection() === undefined ? [`${label}: ${answer}`] : ['', ...explains]) say(line);
    while (objection() !== undefined) {
      const typed = await readLine(proposed === undefined ? `${label}: ` : `${label} [${proposed}]: `);
      if (typed === undefined) return undefined;
      answer = typed.trim() || (proposed ?? '');
      const why = objection();
      if (why === undefined) await keep(Object.assign(answers, { [id]: answer }));
      else say(why);
    }
    next = interview.next(answer);
  }
  return next.value;
}
