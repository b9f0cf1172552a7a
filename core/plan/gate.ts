import { type Fault, faultFrom } from '../fault.ts';

/** An overridden check or gate, with the operator's reason. It is recorded in the journal. */
export interface Overridden {
  /** Id of the check or gate. */
  readonly check: string;
  /** What was observed. */
  readonly says: string;
  readonly reason: string;
}

export type GateVerdict =
  | { readonly kind: 'pass'; readonly overridden?: readonly Overridden[] }
  /** The gate may pass later without intervention. `isPatient`: wait indefinitely, with the step timeout suspended. */
  | { readonly kind: 'wait'; readonly reason: string; readonly isPatient?: true }
  /** The operator must act. The fault says what was observed and what to do next. */
  | { readonly kind: 'stop'; readonly fault: Fault };

/**
 * A precondition that must hold when a step is applied, not only when the plan was built. It is evaluated right before
 * each `apply` of its step. It only reads, and should evaluate what it reads with a pure function.
 */
export interface Gate<Found = unknown> {
  /** Stable id, used in the plan, in the journal and by `--override`. */
  readonly id: string;
  /** The required condition, without a machine name: the plan shows it once for all steps that share it. */
  readonly title: string;
  /** What to check or do while the gate waits. A gate that stops uses the remedy of its fault instead. */
  readonly hint?: string;
  /** The gate cannot be overridden, because data or the cluster itself would be at risk. */
  readonly isFinal?: true;
  /**
   * Earlier steps of the same plan establish the condition, so a result before they run is meaningless and not shown.
   */
  readonly holdsLater?: true;
  /** `found` is the result of the step's latest check. A thrown fault also counts as a result; see `evaluateGates`. */
  readonly check: (found: Found, signal: AbortSignal) => Promise<GateVerdict>;
}

export const pass: GateVerdict = { kind: 'pass' };
export const wait = (reason: string): GateVerdict => ({ kind: 'wait', reason });
export const stop = (fault: Fault): GateVerdict => ({ kind: 'stop', fault });

/**
 * Evaluates gates in order, up to the first that does not pass. An environment fault means wait; any other fault means
 * stop.
 */
export async function evaluateGates<Found>(
  gates: readonly Gate<Found>[],
  found: Found,
  signal: AbortSignal,
): Promise<GateVerdict> {
  const overridden: Overridden[] = [];
  for (const gate of gates) {
    const answer = await gate.check(found, signal).catch((thrown: unknown): GateVerdict => {
      const fault = faultFrom(thrown);
      return fault.kind === 'environment' ? wait(fault.message) : stop(fault);
    });
    if (answer.kind !== 'pass') return answer;
    overridden.push(...(answer.overridden ?? []));
  }
  return { kind: 'pass', overridden };
}
