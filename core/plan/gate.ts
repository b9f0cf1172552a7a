import { type Fault, faultFrom } from '../fault.ts';

/** What would have stopped a step, and why the operator goes on all the same. It is kept in the journal. */
export interface Overridden {
  /** The check, or the gate, that was overridden. */
  readonly check: string;
  /** What was observed. */
  readonly says: string;
  readonly reason: string;
}

export type GateAnswer =
  | { readonly kind: 'pass'; readonly overridden?: readonly Overridden[] }
  /** It may pass later, by itself. `isPatient`: for as long as it takes, and the time of the step does not run out. */
  | { readonly kind: 'wait'; readonly reason: string; readonly isPatient?: true }
  /** Somebody has to act: the fault says what was observed and what to do next. */
  | { readonly kind: 'stop'; readonly fault: Fault };

/**
 * Something that has to hold at the moment of an effect, and not only when the plan was made. Asked right before each `apply` of
 * its step, and only then. It only reads; what it reads is best judged by a pure function.
 */
export interface Gate<Found = unknown> {
  /** Stable: it stands in the plan, in the journal and in what an operator overrides. */
  readonly id: string;
  /** What has to hold, in words and without the name of a machine: the plan shows it once for all steps that share it. */
  readonly title: string;
  /** Where to look, or what to do, while it waits. What stops has the remedy of its fault. */
  readonly hint?: string;
  /** No operator goes on against it, whatever the reason: data or the cluster itself would be at stake. */
  readonly isFinal?: true;
  /** Earlier steps of the same plan make it hold: what it answers before them says nothing, and is not shown. */
  readonly holdsLater?: true;
  /** `found` is what the check of the step has just found. A fault that is thrown counts as an answer, too: see `askGates`. */
  readonly check: (found: Found, signal: AbortSignal) => Promise<GateAnswer>;
}

export const pass: GateAnswer = { kind: 'pass' };
export const wait = (reason: string): GateAnswer => ({ kind: 'wait', reason });
export const stop = (fault: Fault): GateAnswer => ({ kind: 'stop', fault });

/**
 * Asks gates one after another, up to the first that does not pass. One that could not be read for a reason of the environment
 * is waited for; every other fault stops.
 */
export async function askGates<Found>(
  gates: readonly Gate<Found>[],
  found: Found,
  signal: AbortSignal,
): Promise<GateAnswer> {
  const overridden: Overridden[] = [];
  for (const gate of gates) {
    const answer = await gate.check(found, signal).catch((thrown: unknown): GateAnswer => {
      const fault = faultFrom(thrown);
      return fault.kind === 'environment' ? wait(fault.message) : stop(fault);
    });
    if (answer.kind !== 'pass') return answer;
    overridden.push(...(answer.overridden ?? []));
  }
  return { kind: 'pass', overridden };
}
