import type { CheckResult } from '../../core/plan/check-result.ts';
import type { Override } from '../preflight/override.ts';

/** The facts at planning time, which the operator has approved. Gates compare them with the current state. */
export interface PlannedFacts {
  readonly checks: readonly CheckResult[];
  readonly overrides: readonly Override[];
  /** The certificate fingerprint of each machine, by name. */
  readonly certificates: ReadonlyMap<string, string>;
  /** The contents of each disk that the plan writes, by machine name. */
  readonly contents: ReadonlyMap<string, string>;
}

/** The facts before any plan exists. They allow no write. */
export const nothingPlanned: PlannedFacts = {
  checks: [],
  overrides: [],
  certificates: new Map(),
  contents: new Map(),
};
