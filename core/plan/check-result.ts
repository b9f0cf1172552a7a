/**
 * - `pending`: the result will be known soon, and nothing is written until then.
 * - `unknown`: it cannot be determined, for example because Talos does not report it in maintenance mode. It is shown
 * but does not block.
 */
export type CheckStatus = 'pass' | 'fail' | 'pending' | 'unknown';

/** The result of a preflight check, as plain data for display and for saved plans. */
export interface CheckResult {
  /** Stable id. docs/checks.md lists all of them. */
  readonly check: string;
  /** Name in the rack file; absent for a check of the whole rack. */
  readonly machine?: string;
  readonly status: CheckStatus;
  /** What was observed, in one sentence. */
  readonly says: string;
  /** How to fix it; absent if the check passed. */
  readonly hint?: string;
  /** The operator's reason for overriding the failure. */
  readonly override?: string;
}

/** A failed check blocks writes to its machine, or to all machines, unless it is overridden. */
export const isBlocking = ({ status, override }: CheckResult): boolean => status === 'fail' && override === undefined;
