import type { Millis } from '../values/millis.ts';
import type { Gate } from './gate.ts';

/** State that a step journals right before it is applied. Plain JSON, never a secret. */
export type Memory = Readonly<Record<string, string>>;

/** The history of a step in the journal, across all runs. */
export interface StepHistory {
  /** The step was started and its outcome is unknown. */
  readonly uncertain: boolean;
  /** A check has confirmed it as done at some point. */
  readonly confirmed: boolean;
  /** From the `todo` that led to its last start. */
  readonly memory?: Memory;
}

interface TodoOptions {
  readonly memory?: Memory;
  /** An earlier start provably had no effect, so even a `once` step may start again. */
  readonly untouched?: boolean;
}

/** The result of `check`, which only reads. `found` is passed to the gates and to `apply`. */
export type Verdict<Found = unknown> =
  | { readonly kind: 'done' }
  | ({ readonly kind: 'todo'; readonly reason: string; readonly found: Found } & TodoOptions)
  /** `endsIn`: time until the step unblocks, if known. The next check happens no later than that. */
  | { readonly kind: 'blocked'; readonly reason: string; readonly endsIn?: Millis };

/**
 * One desired condition. `check` tests it and `apply` establishes it. Verification is another `check`, so the two
 * cannot disagree. A step without `apply` only waits. `Found` is what the check passes to `apply`; see `defineStep`.
 */
export interface Step<Found = unknown> {
  /** Readable and stable, such as `install/node-2`. */
  readonly id: string;
  readonly title: string;
  /** Name of the machine that it acts on. */
  readonly machine?: string;
  readonly after: readonly string[];
  /** The step does not disrupt its machine (an image pull, for example), so a run may pause right after it. */
  readonly isHarmless?: true;
  /** Measured from when the step becomes ready. */
  readonly timeout: Millis;
  /** Never retried automatically after an unconfirmed start. For wipes and bootstraps. */
  readonly once?: true;
  /** Concurrency limit for all steps with the same `of`. Queued steps do not time out. */
  readonly turn?: { readonly of: string; readonly limit: number };
  readonly check: (past: StepHistory, signal: AbortSignal) => Promise<Verdict<Found>>;
  /** Further preconditions, evaluated in order right before each `apply`. */
  readonly gates?: readonly Gate<Found>[];
  /** `signal` aborts only on the second interrupt. */
  readonly apply?: (found: Found, signal: AbortSignal) => Promise<void>;
}

export type Plan = readonly Step[];

/** Checks that `check`, the gates and `apply` agree on `Found`, then erases that type so that a plan can mix steps. */
export const defineStep = <Found>(step: Step<Found>): Step => step as Step;

export const done: Verdict<never> = { kind: 'done' };
export const blocked = (reason: string): Verdict<never> => ({ kind: 'blocked', reason });

export function todo(reason: string, more?: TodoOptions): Verdict<undefined>;
export function todo<Found>(reason: string, more: TodoOptions & { readonly found: Found }): Verdict<Found>;
export function todo(reason: string, more: TodoOptions & { readonly found?: unknown } = {}): Verdict {
  return { kind: 'todo', reason, found: undefined, ...more };
}
